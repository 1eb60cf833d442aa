//! Finds scenarios, lessons and recordings by everyday words in English, Korean and Chinese.
//!
//! The site build writes an [`IndexFile`] per language, which the picker loads on first use. A
//! query is split into terms, each with its synonyms and translations. Documents are ranked by
//! where the terms occur and by how rare they are.

mod terms;
mod words;

use highwater_i18n::Locale;
use serde::{Deserialize, Serialize};

use terms::{Term, Vocabulary};
use words::normalize;

/// The maximum number of scenarios, and of lessons, that a search returns. Recordings have no
/// limit.
const MAX_RESULTS_PER_KIND: usize = 6;
/// A result is dropped if it scores below this fraction of the best result of the same
/// [`DocumentKind`].
const KIND_SCORE_CUTOFF: f32 = 0.3;
/// Like [`KIND_SCORE_CUTOFF`], but across all kinds. It is lower so that wordy lessons do not push
/// out every scenario.
const OVERALL_SCORE_CUTOFF: f32 = 0.15;
/// The weight of a synonym, relative to the typed word.
const SYNONYM_WEIGHT: f32 = 0.6;
/// Scales down a query term that is in no title, keyword or synonym list. Such a term is seldom the
/// topic of the query, but its rarity would otherwise give it a high weight.
const BODY_ONLY_TERM_WEIGHT: f32 = 0.3;

/// Returns the path of a language's index file, relative to the site root.
pub fn index_path(locale: Locale) -> String {
    format!("search/{}.json", locale.folder())
}

/// The kind of page that a search result opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum DocumentKind {
    /// A built-in scenario.
    Scenario,
    /// A lesson or a challenge.
    Lesson,
    /// A recording of a real cluster.
    Recording,
}

/// A scenario, lesson or recording in the index.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Document {
    pub kind: DocumentKind,
    /// The id that a link uses, such as `state-e` in `?scenario=state-e`.
    pub id: String,
    /// The document's name in the scenario picker.
    pub title: String,
    /// A one-line description.
    pub about: String,
    /// Search words that are not displayed. A match weighs as much as one in the title.
    pub keywords: String,
    /// The document's full text, which is searched but not displayed. A single match weighs less
    /// than in the other fields.
    pub body: String,
}

/// The content of an index file. The format is internal.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct IndexFile {
    /// All searchable documents. Results with equal scores keep this order.
    pub documents: Vec<Document>,
    /// Groups of synonyms. Each string is one group, separated by commas.
    pub synonyms: Vec<String>,
    /// The stop words that a search ignores, separated by commas.
    pub ignored: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SearchResults<'a> {
    /// The matches, best first.
    pub documents: Vec<&'a Document>,
    /// Whether a document matches every term of the query, and the query has no misspelled or
    /// unknown word. Synonyms and word prefixes count as matches. Stop words and unknown Chinese
    /// characters are ignored.
    pub exact: bool,
}

/// A search index whose text has been normalized, ready for queries.
#[derive(Debug)]
pub struct SearchIndex {
    documents: Vec<Document>,
    fields: Vec<NormalizedDocument>,
    vocabulary: Vocabulary,
}

/// A document's text after [`normalize`]. A match scores highest in `title`, which also holds the
/// keywords.
#[derive(Debug)]
struct NormalizedDocument {
    title: String,
    about: String,
    body: String,
}

impl NormalizedDocument {
    /// Scores the document for one term. The score is 0 if the document has neither the term nor a
    /// synonym.
    fn score(&self, term: &Term) -> f32 {
        let weight = |phrase: &String| {
            let mentions = self.body.matches(phrase).count() as f32;
            let field = |text: &str, weight| if text.contains(phrase) { weight } else { 0.0 };
            // Mentions in the body have diminishing returns, and never add up to a title match.
            field(&self.title, 3.0) + field(&self.about, 1.5) + 2.0 * mentions / (mentions + 4.0)
        };
        let synonyms = term
            .synonyms
            .iter()
            .map(|phrase| SYNONYM_WEIGHT * weight(phrase));
        synonyms.fold(weight(&term.phrase), f32::max)
    }
}

impl SearchIndex {
    /// Normalizes the text of an index once, so that queries are fast.
    pub fn new(index: IndexFile) -> SearchIndex {
        let fields = |document: &Document| NormalizedDocument {
            title: normalize(&document.title) + &normalize(&document.keywords),
            about: normalize(&document.about),
            body: normalize(&document.body),
        };
        let fields: Vec<NormalizedDocument> = index.documents.iter().map(fields).collect();
        let texts = fields
            .iter()
            .flat_map(|one| [&one.title, &one.about, &one.body]);
        let text = texts.map(String::as_str).collect();

        SearchIndex {
            vocabulary: Vocabulary::new(text, &index.synonyms, &index.ignored),
            documents: index.documents,
            fields,
        }
    }

    pub fn documents(&self) -> &[Document] {
        &self.documents
    }

    /// `weights` holds a term's score in each document. Recordings are not counted: they have no
    /// body text, so they would make every word look rare.
    fn inverse_document_frequency(&self, weights: &[f32]) -> f32 {
        let pairs = self.documents.iter().zip(weights);
        let counted = pairs.filter(|(document, _)| document.kind != DocumentKind::Recording);
        let with_term = counted.clone().filter(|(_, weight)| **weight > 0.0).count();
        (1.0 + counted.count() as f32 / with_term.max(1) as f32).ln()
    }

    /// Returns the best matches for `query`, best first. Drops weak matches and limits the number
    /// of scenarios and lessons.
    pub fn find(&self, query: &str) -> SearchResults<'_> {
        let query = self.vocabulary.parse_query(query);
        let relevances = self.relevances(&query.terms);
        let has_full_match = relevances.iter().any(Relevance::has_all_terms);

        let mut ranked = Vec::new();
        for (document, relevance) in self.documents.iter().zip(relevances) {
            // A recording must match every term, because there are so many that partial matches
            // would crowd out the rest.
            let is_eligible = relevance.has_all_terms() || document.kind != DocumentKind::Recording;
            let Relevance { score, coverage } = relevance;
            if score > 0.0 && is_eligible {
                // Squaring the coverage favours a match of all terms over a strong match of one.
                ranked.push((score * coverage * coverage, document));
            }
        }
        ranked.sort_by(|(a, _), (b, _)| b.total_cmp(a));

        SearchResults {
            documents: best_matches(&ranked),
            exact: has_full_match && query.is_exact,
        }
    }

    /// Scores every document, in order.
    fn relevances(&self, terms: &[Term]) -> Vec<Relevance> {
        let mut relevances = vec![Relevance::default(); self.documents.len()];
        let mut total_rarity = 0.0;
        for term in terms {
            let weights: Vec<f32> = self.fields.iter().map(|one| one.score(term)).collect();
            let mut rarity = self.inverse_document_frequency(&weights);
            if !self.is_topic(term) {
                rarity *= BODY_ONLY_TERM_WEIGHT;
            }
            total_rarity += rarity;

            for (relevance, weight) in relevances.iter_mut().zip(weights) {
                relevance.score += rarity * weight;
                if weight > 0.0 {
                    relevance.coverage += rarity;
                }
            }
        }

        for relevance in &mut relevances {
            relevance.coverage /= total_rarity;
        }
        relevances
    }

    /// Whether a term is in a title, a keyword or a synonym list.
    fn is_topic(&self, term: &Term) -> bool {
        !term.synonyms.is_empty()
            || self
                .fields
                .iter()
                .any(|one| one.title.contains(&term.phrase))
    }
}

/// How well a document matches a query.
#[derive(Clone, Copy, Default)]
struct Relevance {
    score: f32,
    /// The fraction of the query that the document matches, with rare terms counting more.
    coverage: f32,
}

impl Relevance {
    fn has_all_terms(&self) -> bool {
        self.coverage >= 1.0
    }
}

/// Applies the score cutoffs and the limit per kind to `ranked`, which has the best score first.
fn best_matches<'a>(ranked: &[(f32, &'a Document)]) -> Vec<&'a Document> {
    let best_overall = ranked.first().map_or(0.0, |(score, _)| *score);

    let mut documents: Vec<&Document> = Vec::new();
    for &(score, document) in ranked {
        let best_of_kind = ranked.iter().find(|(_, other)| other.kind == document.kind);
        let is_close = best_of_kind.is_some_and(|(best, _)| score >= best * KIND_SCORE_CUTOFF)
            && score >= best_overall * OVERALL_SCORE_CUTOFF;
        let same_kind = documents.iter().filter(|other| other.kind == document.kind);
        let has_room =
            document.kind == DocumentKind::Recording || same_kind.count() < MAX_RESULTS_PER_KIND;
        if is_close && has_room {
            documents.push(document);
        }
    }
    documents
}
