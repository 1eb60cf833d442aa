//! Seeded sequences of operations. Each operation is chosen to matter in the model's current state,
//! which is Kafka's until the two differ.

use highwater_core::kafka::controller::Controller;
use highwater_core::kafka::ids::{BrokerId, BrokerSet};
use highwater_evidence::controller::{Model, Oddity, Operation, Process, Setup, Wish};
use rand::prelude::*;
use rand::rngs::Xoshiro256PlusPlus;

const ODDITIES: [Oddity; 9] = [
    Oddity::OlderLeaderEpoch,
    Oddity::NewerLeaderEpoch,
    Oddity::OlderPartitionEpoch,
    Oddity::NewerPartitionEpoch,
    Oddity::FromBrokerOne,
    Oddity::StaleSender,
    Oddity::StaleFollowers,
    Oddity::NoBrokerEpochs,
    Oddity::Recovering,
];

pub fn sequence(seed: u64) -> (Setup, Vec<Operation>) {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
    let mut generator = Generator {
        brokers: rng.random_range(3..=5),
        rng,
    };
    let setup = generator.setup();
    let length = generator.rng.random_range(10..=25);

    let mut model = Model::new(&setup);
    let operations = (0..length).map(|_| {
        let operation = generator.operation(&model.controller);
        model.perform(&operation);
        operation
    });
    (setup, operations.collect())
}

struct Generator {
    rng: Xoshiro256PlusPlus,
    brokers: u32,
}

impl Generator {
    fn setup(&mut self) -> Setup {
        Setup {
            brokers: self.brokers,
            replicas: self.assignment(),
            min_isr: self.rng.random_range(1..=3),
            elr: self.rng.random_ratio(2, 3),
            unclean: self.rng.random_ratio(1, 3),
        }
    }

    fn operation(&mut self, controller: &Controller) -> Operation {
        let partition = &controller.partition;
        let member = self.usually_one_of(partition.isr.iter());
        let fenced = controller.brokers.iter().filter(|(_, it)| it.fenced);
        let fenced = self.usually_one_of(fenced.map(|(id, _)| *id));
        let flag = self.rng.random();
        let heartbeat = |broker, wish| Operation::Heartbeat { broker, wish };
        let register = |broker, process| Operation::Register {
            broker,
            process,
            clean: flag,
        };

        // The width of a range is the operation's weight.
        match self.rng.random_range(0..135) {
            0..14 => Operation::Silence { broker: member },
            14..17 => heartbeat(member, Wish::Fence),
            17..25 => heartbeat(member, Wish::ShutDown),
            25..42 => heartbeat(fenced, Wish::Run),
            42 => heartbeat(fenced, Wish::RunBehind),
            43 => heartbeat(fenced, Wish::RunStale),
            44..56 => register(fenced, Process::Late),
            56..59 => register(fenced, Process::Early),
            59 => register(fenced, Process::Same),
            60 => Operation::Failover,
            61..85 if partition.leader.is_some() => self.alter_partition(controller),
            61..85 => self.operation(controller),
            85..92 => Operation::Elect { unclean: flag },
            92..97 => Operation::ElectPeriodically { unclean: flag },
            97..102 => Operation::SetMinIsr {
                value: self.rng.random_range(1..=3),
            },
            102..105 => Operation::SetUnclean { value: flag },
            105 => Operation::CancelReassignment,
            106..114 if partition.is_reassigning() => Operation::CancelReassignment,
            114..117 if partition.is_reassigning() => Operation::Reassign {
                replicas: numbers(partition.original_replicas()),
            },
            _ => Operation::Reassign {
                replicas: self.assignment(),
            },
        }
    }

    /// Usually expands the ISR if a replica can join, and otherwise shrinks it.
    fn alter_partition(&mut self, controller: &Controller) -> Operation {
        let partition = &controller.partition;
        let mut candidates = partition.replicas.clone();
        candidates.retain(|id| controller.is_active(*id) && !partition.isr.contains(*id));

        let mut isr = partition.isr.clone();
        if self
            .rng
            .random_ratio(if candidates.is_empty() { 1 } else { 4 }, 5)
        {
            isr.insert(BrokerId(self.usually_one_of(candidates)));
        } else {
            let stays = |id: &BrokerId| partition.leader == Some(*id) || self.rng.random();
            isr = isr.iter().filter(stays).collect::<BrokerSet>();
        }

        let is_odd = self.rng.random_ratio(1, 5);
        let oddity = ODDITIES.choose(&mut self.rng).copied();
        Operation::AlterPartition {
            isr: numbers(isr.iter()),
            oddity: if is_odd { oddity } else { None },
        }
    }

    /// One to four brokers, in any order.
    fn assignment(&mut self) -> Vec<u32> {
        let mut brokers: Vec<u32> = (1..=self.brokers).collect();
        brokers.shuffle(&mut self.rng);
        brokers.truncate(self.rng.random_range(1..=4));
        brokers
    }

    /// One of `likely`, or sometimes any broker.
    fn usually_one_of(&mut self, likely: impl IntoIterator<Item = BrokerId>) -> u32 {
        match likely.into_iter().choose(&mut self.rng) {
            Some(broker) if self.rng.random_ratio(4, 5) => broker.0,
            _ => self.rng.random_range(1..=self.brokers),
        }
    }
}

fn numbers(brokers: impl IntoIterator<Item = BrokerId>) -> Vec<u32> {
    brokers.into_iter().map(|id| id.0).collect()
}
