//! Splits a query into the terms to look for.

use std::ops::Range;

use highwater_core::scenario::nearest;

use super::words::{WritingSystem, join, normalize, split, split_camel_case};

/// The maximum length of a query, in characters. The rest is ignored.
const MAX_QUERY_CHARS: usize = 200;

/// A word or phrase of a query after [`normalize`], with its synonyms.
#[derive(Debug)]
pub struct Term {
    pub phrase: String,
    pub synonyms: Vec<String>,
}

#[derive(Debug)]
pub struct ParsedQuery {
    pub terms: Vec<Term>,
    /// Whether every word was recognized, in full or as a prefix: true for "trunc", false for the
    /// typo "trunkate". Unknown Chinese characters, Korean particles and single Korean syllables
    /// are ignored.
    pub is_exact: bool,
}

/// The words that the index knows. They are used to split a query into terms, and to complete or
/// correct its words.
#[derive(Debug)]
pub struct Vocabulary {
    /// The normalized text of all documents, concatenated.
    text: String,
    synonyms: Vec<Vec<String>>,
    ignored: Vec<String>,
}

impl Vocabulary {
    pub fn new(text: String, synonyms: &[String], ignored: &str) -> Vocabulary {
        let list = |line: &str| {
            let phrases = line.split(',').map(normalize);
            phrases.filter(|phrase| phrase != " ").collect()
        };
        Vocabulary {
            text,
            synonyms: synonyms.iter().map(|line| list(line)).collect(),
            ignored: list(ignored),
        }
    }

    /// Reads `query` from left to right, each time taking the longest phrase that the synonyms, the
    /// stop words or the documents have. Lengths count words, and a stop word wins a tie.
    pub fn parse_query(&self, query: &str) -> ParsedQuery {
        let query: String = query.chars().take(MAX_QUERY_CHARS).collect();
        let mut words = Vec::new();
        // A chunk is a whitespace-separated piece of the query. `chunks[i]` is the range of `words`
        // that came from the same chunk as `words[i]`.
        let mut chunks: Vec<Range<usize>> = Vec::new();
        for chunk in query.split_whitespace() {
            let start = words.len();
            words.extend(self.split_chunk(chunk));
            chunks.resize(words.len(), start..words.len());
        }

        let mut phrases = Vec::new();
        let mut is_exact = true;
        let mut at = 0;
        while let Some((system, word)) = words.get(at) {
            let chunk = &chunks[at];
            let rest = join(&words[at..]);
            let synonym_length = longest_prefix_word_count(&rest, self.synonyms.iter().flatten());
            let stop_length = longest_prefix_word_count(&rest, self.ignored.iter());
            let document_length = match system {
                WritingSystem::Letters | WritingSystem::Digits => {
                    self.known_phrase_word_count(&words[at..chunk.end])
                }
                _ if synonym_length == 0
                    && stop_length == 0
                    && self.starts_known_pair(&words, at, chunk) =>
                {
                    2
                }
                _ => 0,
            };
            let length = document_length.max(synonym_length);

            if stop_length > 0 && stop_length >= length {
                at += stop_length;
            } else if length > 0 {
                phrases.push(join(&words[at..at + length]));
                at += length;
            } else {
                // No known phrase starts with this word.
                match system {
                    WritingSystem::Letters => {
                        let completed = self.complete_word(word);
                        is_exact &= completed.is_some();
                        let guess = completed.or_else(|| self.correct_spelling(word));
                        phrases.extend(guess.map(|word| format!(" {word} ")));
                    }
                    WritingSystem::Digits => is_exact = false,
                    // Only the start of a longer chunk counts as unknown. The rest may be
                    // particles.
                    WritingSystem::Hangul => is_exact &= at != chunk.start || chunk.len() == 1,
                    WritingSystem::Han => {}
                }
                at += 1;
            }
        }

        ParsedQuery {
            terms: phrases
                .into_iter()
                .map(|phrase| self.term_with_synonyms(phrase))
                .collect(),
            is_exact,
        }
    }

    /// Whether the Korean syllable or Chinese character `words[at]` and the next one in its `chunk`
    /// form a word of the documents. Most Chinese words have two characters.
    fn starts_known_pair(
        &self,
        words: &[(WritingSystem, String)],
        at: usize,
        chunk: &Range<usize>,
    ) -> bool {
        if chunk.end - at < 2 {
            return false;
        }

        let (system, _) = words[at];
        let may_start_word = if system == WritingSystem::Hangul {
            // The syllables that follow a chunk's first word are particles or endings.
            at == chunk.start
        } else {
            // The pair must not take the first character of a synonym or stop word.
            !self.starts_with_synonym_or_stop_word(&join(&words[at + 1..]))
        };
        may_start_word && self.text.contains(&join(&words[at..at + 2]))
    }

    /// Splits a chunk of the query into words. An unknown Java name such as
    /// `NotEnoughReplicasAfterAppend` is split at its capitals, and a known one such as `ZooKeeper`
    /// stays whole.
    fn split_chunk(&self, chunk: &str) -> Vec<(WritingSystem, String)> {
        let words = split(chunk);
        let joined = join(&words);
        if self.text.contains(&joined) || self.starts_with_synonym_or_stop_word(&joined) {
            words
        } else {
            split_camel_case(chunk)
        }
    }

    fn starts_with_synonym_or_stop_word(&self, text: &str) -> bool {
        longest_prefix_word_count(text, self.synonyms.iter().flatten().chain(&self.ignored)) > 0
    }

    /// Counts the leading `words` that occur together in a document, so that "min.insync.replicas"
    /// stays one term. Stops at a Korean or Chinese word.
    fn known_phrase_word_count(&self, words: &[(WritingSystem, String)]) -> usize {
        let is_latin = |(system, _): &&(WritingSystem, String)| {
            matches!(system, WritingSystem::Letters | WritingSystem::Digits)
        };
        let lengths = 1..=words.iter().take_while(is_latin).count();
        let found = lengths.take_while(|length| self.text.contains(&join(&words[..*length])));
        found.count()
    }

    fn known_words(&self) -> impl Iterator<Item = &str> {
        let texts = self.synonyms.iter().flatten().chain([&self.text]);
        texts.flat_map(|text| text.split_whitespace())
    }

    /// Returns a known word that begins with `start`, for a user who is still typing.
    fn complete_word(&self, start: &str) -> Option<&str> {
        self.known_words().find(|word| word.starts_with(start))
    }

    /// Returns the [`nearest`] known word that has the same first letter as `typed` and about the
    /// same length.
    fn correct_spelling(&self, typed: &str) -> Option<&str> {
        let initial = typed.chars().next()?;
        let similar = |word: &&str| {
            word.len() >= 4 && word.len().abs_diff(typed.len()) <= 1 && word.starts_with(initial)
        };
        nearest(typed, self.known_words().filter(similar))
    }

    fn term_with_synonyms(&self, phrase: String) -> Term {
        let lists = self.synonyms.iter().filter(|list| list.contains(&phrase));
        Term {
            synonyms: lists.flatten().cloned().collect(),
            phrase,
        }
    }
}

/// Returns the number of words in the longest of `phrases` that `text` starts with, or 0 if none
/// matches.
fn longest_prefix_word_count<'a>(text: &str, phrases: impl Iterator<Item = &'a String>) -> usize {
    let prefixes = phrases.filter(|phrase| text.starts_with(phrase.as_str()));
    let lengths = prefixes.map(|phrase| phrase.split_whitespace().count());
    lengths.max().unwrap_or(0)
}
