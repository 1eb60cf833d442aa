//! Scripts whose pictures the tests look at.

/// An acknowledged record is lost with its leader.
pub const LOST: &str = "title lost
set acks=1
at 0ms produce
at 10ms produce
at 300ms pause-fetch 2
at 300ms pause-fetch 3
at 522ms produce
at 530ms kill 1
at 9800ms resume-fetch 2
at 9801ms resume-fetch 3
at 9810ms produce
at 10500ms start 1
";

/// One record under acks=all.
pub const ONE: &str = "title one
at 0ms produce
";

/// Writes are refused while the ISR is too small.
pub const REFUSED: &str = "title refused
at 0ms produce
at 20ms kill 2
at 21ms kill 3
at 20000ms produce
at 20001ms produce
at 20002ms produce
at 21000ms start 2
then produce
";

/// An answer is lost and the batch is sent again: the record is in the log twice.
pub const TWICE: &str = "title twice
set retries=3
at 0ms produce
at 20ms produce lose=response
then produce 3
";

/// acks=0.
pub const NO_PROMISE: &str = "title no promise
set acks=0
at 0ms produce
at 5ms produce
";

/// Everybody leaves in turn.
pub const ELR: &str = "title elr
at 0ms produce
at 20ms stop 3
then stop 2
then produce
then kill 1
then start 3
then start 2
";

/// Logs that begin far from 0 and differ.
pub const START: &str = "title start
start leader=1 epoch=7 isr=1,2,3
  broker 1 log=0:1239742820,7:10 hw=1239742825
  broker 2 log=0:1239742820,7:6 hw=1239742825
  broker 3 log=0:1239742820,7:5 hw=1239742825
at 0ms produce
at 10ms kill 1
then produce
";

/// A transaction holds the LSO of a read_committed consumer.
pub const COMMITTED: &str = "title read_committed
set isolation.level=read_committed
at 0ms produce
at 5ms begin-transaction
at 6ms produce transactional
at 12ms produce
at 20ms commit-transaction
at 40ms produce
";

/// A read_committed consumer passes over a transaction that was aborted.
pub const ABORTED: &str = "title aborted
set isolation.level=read_committed
at 0ms begin-transaction
at 5ms produce 2 transactional
at 10ms produce
at 30ms abort-transaction
at 50ms produce
";

/// Four records, one a millisecond, and the leader dies: what it had committed is told by the next one.
pub const AT_ONCE: &str = "title at once
set acks=1
at 0ms produce
at 1ms produce
at 2ms produce
at 3ms produce
at 4ms kill 1
then await-fenced 1
then start 1
";

/// More steps than there are lines for.
pub const CROWDED: &str = "title crowded
set acks=1
at 0ms produce
at 0ms produce
at 0ms produce 2
at 1ms produce
at 1ms pause-fetch 2
at 2ms produce
at 2ms produce
at 3ms produce
at 3ms produce
at 4ms kill 1
then await-fenced 1
then start 1
";

/// Calls of two records that get no answer, or one that leaves the outcome open.
pub const OPEN: &str = "title open
set rf=5 min.insync.replicas=3 acks=all
at 0ms produce 3
at 5ms pause-fetch 4
at 6ms pause-fetch 5
at 10ms produce 2
at 12ms kill 1
then await-fenced 1
then produce 2
then start 1
then check
";

/// A record is sent when the one before it has just been committed.
pub const ONE_BY_ONE: &str = "title one by one
at 0ms produce
at 4ms produce
at 8ms produce
at 12ms produce
";

/// All of them, with the ones that are made by counting.
pub const ALL: &[(&str, &str)] = &[
    ("lost", LOST),
    ("one", ONE),
    ("refused", REFUSED),
    ("twice", TWICE),
    ("no promise", NO_PROMISE),
    ("elr", ELR),
    ("start", START),
    ("committed", COMMITTED),
    ("aborted", ABORTED),
    ("crowded", CROWDED),
    ("thirty", THIRTY),
    ("five replicas", FIVE),
    ("wide columns of five", WIDE_OF_FIVE),
    ("empty", "title empty\n"),
    ("all down", ALL_DOWN),
];

/// Thirty records, 5 ms apart.
pub const THIRTY: &str = include_str!("thirty.txt");

/// RF 5 with ten records and a follower that is slow.
pub const FIVE: &str = "title five
set replicas=1,2,3,4,5
at 0ms produce
at 2ms pause-fetch 4
at 14ms produce
at 15ms produce
at 16ms produce
at 17ms produce
at 18ms produce
at 30ms produce
at 40ms resume-fetch 4
then kill 1
then produce
";

/// RF 5 with so few records that their columns have words.
pub const WIDE_OF_FIVE: &str = "title wide columns of five
set replicas=1,2,3,4,5
set acks=1
at 0ms produce
at 10ms produce
at 522ms produce
";

/// Nobody is left.
pub const ALL_DOWN: &str = "title all down
set acks=1
at 0ms produce
at 5ms kill 1
at 6ms kill 2
at 7ms kill 3
at 8ms produce
at 30000ms start 2
";
