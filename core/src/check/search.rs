//! Breadth-first search, so the first counterexample is a shortest one. The caller can advance it a
//! limited number of states at a time, which keeps the web page responsive.
//!
//! A *level* holds the states at one depth. States are numbered as they are found and expanded in
//! the same order, so the queues need not store those numbers.

use super::event::Choice;
use super::expand::{BoundsHit, Expansion, Successors};
use super::judge::violated;
use super::property::{Property, PropertySet};
use super::question::{InvalidQuestion, Question};
use super::state::{MAX_HISTORY, NO_POSITION, State, UNLIMITED_FAULTS, Words};
use super::store::{ChunkedVec, Fingerprints, Queue};
use super::symmetry::Symmetry;
use super::world::{MAX_REPLICAS, PartitionRecord, World};

/// The predecessor of the initial state.
const NO_PARENT: u32 = u32::MAX;

/// A violation that a search found.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Found {
    /// The violated property.
    pub property: Property,
    /// The number of events in a shortest counterexample.
    pub length: u32,
    /// The index of the violating state.
    pub(super) state: u32,
}

/// The progress of the search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The number of distinct states found so far.
    pub states: u64,
    /// The number of successor states generated, including duplicates.
    pub generated: u64,
    /// The number of states whose successors have been generated.
    pub expanded: u64,
    /// The depth that the search has reached, in events from the initial state.
    pub depth: u32,
    /// The number of states whose successors have not been generated yet.
    pub queue: u64,
    /// The largest number of states at any one depth of the search.
    pub widest: u64,
    /// The search's current memory use in bytes.
    pub bytes: u64,
    /// Peak memory use in bytes.
    pub peak_bytes: u64,
    /// Whether the search is over.
    pub done: bool,
}

/// The result of a search for one property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The property is violated.
    Violated {
        /// The number of events in a shortest counterexample.
        length: u32,
    },
    /// The property holds in every state reachable within the bounds and the fault budget.
    Holds {
        /// The greatest distance from the initial state to a reachable state, in events.
        diameter: u32,
        /// The search bounds (such as the number of records) that kept at least one event from
        /// being explored.
        hit: BoundsHit,
    },
    /// No violation was found, but the search is incomplete or did not check this property.
    Unknown {
        /// The depth searched so far, in events.
        none_up_to: u32,
    },
}

/// A breadth-first search for property violations. It can be advanced a limited number of states at
/// a time, and dropped at any point.
#[derive(Clone, Debug)]
pub struct Checker {
    pub(super) question: Question,
    pub(super) world: World,
    pub(super) start: State,
    pub(super) symmetry: Option<Symmetry>,
    seen: Fingerprints,
    /// The index of each state's predecessor. `events` holds the event that leads from the
    /// predecessor to the state.
    parents: ChunkedVec<u32>,
    events: ChunkedVec<u16>,
    /// The states at the current depth that are still to be expanded.
    level: Queue,
    /// The index of the next state whose successors will be generated.
    cursor: u32,
    next_level: Queue,
    /// The number of states in `next_level`.
    next_count: u64,
    found: Vec<Found>,
    /// The properties for which no violation has been found yet.
    missing: PropertySet,
    hit: BoundsHit,
    progress: Progress,
    // Reusable buffers for a state's successors, their fingerprints and a serialized state.
    scratch: Successors,
    prints: Vec<u64>,
    words: Words,
}

impl Checker {
    /// Creates a search that has visited only the initial state.
    ///
    /// # Errors
    ///
    /// See [`Question::validate`].
    pub fn new(question: Question) -> Result<Checker, InvalidQuestion> {
        question.validate()?;

        let mut world = World::new(&question);
        let state = initial_state(&mut world, &question);
        let symmetry = question.symmetry.then(|| Symmetry::new(&world));
        let mut checker = Checker {
            missing: question.properties,
            question,
            world,
            start: state,
            symmetry,
            seen: Fingerprints::new(),
            parents: ChunkedVec::new(),
            events: ChunkedVec::new(),
            level: Queue::default(),
            cursor: 0,
            next_level: Queue::default(),
            next_count: 0,
            found: Vec::new(),
            hit: BoundsHit::default(),
            progress: Progress::default(),
            scratch: Successors::default(),
            prints: Vec::new(),
            words: Words::new(),
        };

        // The initial state is visited like a successor, with a placeholder for its event.
        let mut first = Successors::default();
        first.add(Choice::unpack(0), &state);
        checker.visit_all(&mut first, NO_PARENT);
        checker.begin_next_level();
        checker.progress.depth = 0;
        Ok(checker)
    }

    /// Generates the successors of up to `most` queued states, and returns the search's progress.
    pub fn advance(&mut self, most: u64) -> Progress {
        let mut left = most;
        while left > 0 && !self.progress.done {
            if self.level.is_empty() {
                self.begin_next_level();
                continue;
            }
            self.expand_one();
            left -= 1;
        }
        self.progress
    }

    /// Runs the search to completion.
    pub fn run(&mut self) -> Progress {
        while !self.progress.done {
            self.advance(100_000);
        }
        self.progress
    }

    /// The progress of the search.
    pub fn progress(&self) -> Progress {
        self.progress
    }

    /// Returns the search's input: its settings, allowed faults, bounds and properties.
    pub fn question(&self) -> &Question {
        &self.question
    }

    /// The violations found so far, shortest first.
    pub fn found(&self) -> &[Found] {
        &self.found
    }

    /// Returns whether `property` is violated, holds, or is still undecided.
    pub fn answer(&self, property: Property) -> Answer {
        if let Some(found) = self.found.iter().find(|f| f.property == property) {
            return Answer::Violated {
                length: found.length,
            };
        }
        if self.progress.done && self.exhausted() && self.question.properties.contains(property) {
            return Answer::Holds {
                diameter: self.progress.depth,
                hit: self.hit,
            };
        }
        Answer::Unknown {
            none_up_to: self.progress.depth,
        }
    }

    /// Whether the search has explored every reachable state.
    pub fn exhausted(&self) -> bool {
        // A state whose history did not fit was dropped, although it is within the bounds.
        self.level.is_empty() && self.next_level.is_empty() && !self.hit.history
    }

    /// Returns the events that lead from the initial state to `state`.
    pub(super) fn path(&self, state: u32) -> Vec<Choice> {
        let mut path = Vec::new();
        let mut at = state;
        while let (Some(parent), Some(event)) = (self.parents.get(at), self.events.get(at)) {
            if parent == NO_PARENT {
                break;
            }
            path.push(Choice::unpack(event));
            at = parent;
        }
        path.reverse();
        path
    }

    fn expand_one(&mut self) {
        let replicas = self.world.ids.len();
        let Some(words) = self.level.front() else {
            return;
        };
        let (state, length) = State::read(replicas, words);
        self.level.pop(length);
        let number = self.cursor;
        self.cursor += 1;

        let mut found = std::mem::take(&mut self.scratch);
        found.clear();
        Expansion {
            world: &mut self.world,
            state: &state,
            hit: &mut self.hit,
            found: &mut found,
        }
        .run();
        self.progress.generated += found.found().len() as u64;
        self.visit_all(&mut found, number);
        self.scratch = found;

        self.progress.expanded += 1;
        self.progress.queue = self.progress.queue.saturating_sub(1);
        if self.missing.is_empty() {
            self.finish();
        }
    }

    /// Visits a batch of successor states, after applying symmetry reduction if it is on. The set
    /// of seen states is larger than the CPU cache, so the whole batch's hash slots are prefetched
    /// first to overlap the cache misses.
    fn visit_all(&mut self, states: &mut Successors, parent: u32) {
        let mut prints = std::mem::take(&mut self.prints);
        prints.clear();
        let mut touched = 0;
        for (_, state) in states.found_mut() {
            if let Some(symmetry) = &mut self.symmetry {
                *state = symmetry.canonical(&mut self.world, state);
            }
            let fingerprint = state.fingerprint();
            touched ^= self.seen.prefetch(fingerprint);
            prints.push(fingerprint);
        }
        // This keeps the compiler from removing the prefetching reads.
        std::hint::black_box(touched);

        for ((choice, state), fingerprint) in states.found().iter().zip(&prints) {
            self.visit(state, *fingerprint, parent, *choice);
        }
        self.prints = prints;
    }

    /// Queues a new state and checks its properties. Ignores a state that was seen before.
    fn visit(&mut self, state: &State, fingerprint: u64, parent: u32, event: Choice) {
        if !self.seen.insert(fingerprint) {
            return;
        }

        self.words.clear();
        state.write(self.world.ids.len(), &mut self.words);
        let number = self.parents.len();
        self.parents.push(parent);
        self.events.push(event.pack());
        self.next_level.push(&self.words);
        self.next_count += 1;
        self.progress.states += 1;
        self.progress.queue += 1;

        if self.missing.is_empty() {
            return;
        }
        let broken = violated(&self.world, state, self.missing);
        for property in broken.iter() {
            self.missing.remove(property);
            let length = if parent == NO_PARENT {
                0
            } else {
                self.progress.depth + 1
            };
            self.found.push(Found {
                property,
                length,
                state: number,
            });
        }
    }

    /// Moves on to the states that are one event deeper, or finishes the search if there are none.
    fn begin_next_level(&mut self) {
        self.measure();
        if self.next_level.is_empty() {
            self.finish();
            return;
        }

        self.cursor = self.parents.len() - self.next_count as u32;
        self.progress.depth += 1;
        self.progress.widest = self.progress.widest.max(self.next_count);
        self.next_count = 0;
        self.level = std::mem::take(&mut self.next_level);
    }

    fn finish(&mut self) {
        self.measure();
        self.progress.done = true;
    }

    fn measure(&mut self) {
        let symmetry = self.symmetry.as_ref().map_or(0, Symmetry::bytes);
        let vectors = self.parents.bytes()
            + self.events.bytes()
            + self.level.bytes()
            + self.next_level.bytes();
        let bytes = (vectors + self.seen.bytes() + self.world.bytes() + symmetry) as u64;
        self.progress.bytes = bytes;
        self.progress.peak_bytes = self.progress.peak_bytes.max(bytes);
    }
}

fn initial_state(world: &mut World, question: &Question) -> State {
    let (brokers, controller) = world.start();
    let mut state = State {
        brokers: [0; MAX_REPLICAS],
        controller,
        visible: 0,
        acked: 0,
        faults: question.faults,
        faults_left: question.most_faults.unwrap_or(UNLIMITED_FAULTS),
        next_record: 1,
        flags: 0,
        positions: [NO_POSITION; MAX_REPLICAS],
        history: [PartitionRecord::default(); MAX_HISTORY],
        history_len: 0,
    };

    for (index, number) in brokers.into_iter().enumerate() {
        state.brokers[index] = number;
        state.positions[index] = 0;
    }
    state.push(world.controller_view(controller).record);
    state.normalise(world);
    state
}
