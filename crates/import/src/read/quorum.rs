//! The voters in `kafka-metadata-quorum.sh describe --status`.

use super::line::Line;
use crate::entry::Scope;
use crate::keys::{MAX_LISTED_REPLICAS, VOTERS};
use crate::problem::Problem;
use crate::reading::{Format, Reading};

pub fn read(lines: &mut [Line], reading: &mut Reading) {
    for line in lines {
        let Some(list) = line.text.trim().strip_prefix("CurrentVoters:") else {
            continue;
        };
        // Older releases print `[1,2,3]`, newer ones `[{"id": 1, …}, …]`.
        let objects = list.split("\"id\":").skip(1).take(MAX_LISTED_REPLICAS);
        let ids =
            Vec::from_iter(objects.filter_map(|rest| rest.split([',', '}']).next())).join(",");
        if list.ends_with(']') {
            let voters = if ids.is_empty() { list } else { &ids };
            reading.add_setting(
                Format::Properties,
                line.at,
                Scope::ClusterDefault.into(),
                VOTERS,
                voters,
            );
        } else {
            reading.warn(line.at, Problem::Truncated);
        }
        line.text = "";
    }
}
