//! Collects the sends of a `traffic` step into batches (`RecordAccumulator.append`).

use super::{Call, CallSpec, Producer, report_call};
use crate::kafka::context::Context;
use crate::kafka::record::Payload;
use crate::kafka::sink::Sink;

/// The default `batch.size`, in bytes.
const BATCH_SIZE: u64 = 16_384;

impl Producer {
    /// Adds a send to the last queued batch, whose deadline and result it then shares. Starts a
    /// new batch if that one cannot take it.
    pub(crate) fn enqueue_traffic<S: Sink>(
        &mut self,
        context: &Context<'_>,
        spec: &CallSpec,
        identity: Option<usize>,
        sink: &mut S,
    ) {
        let last = self.calls[self.open_from..]
            .iter_mut()
            .rfind(|call| call.is_traffic);
        if let Some(call) = last
            && can_join(call, spec, context)
        {
            call.batch.count += spec.count;
            report_call(call.send, spec, sink);
        } else {
            let send = self.enqueue(context, spec, identity, sink);
            self.calls[send.0 as usize].is_traffic = true;
        }
    }
}

fn can_join(call: &Call, spec: &CallSpec, context: &Context<'_>) -> bool {
    // Kafka closes a batch when it first drains it, so a retry never grows.
    let is_unsent = call.is_open() && call.attempt == 0 && !call.sequenced;
    // The model stores a batch's records as a range, which a `produce` step in between ends.
    let is_next = matches!(call.batch.payload, Payload::Records { first } if first + call.batch.count == spec.first_record);
    let bytes = (call.batch.count + spec.count).saturating_mul(context.settings.record_bytes);
    is_unsent && is_next && bytes <= BATCH_SIZE
}
