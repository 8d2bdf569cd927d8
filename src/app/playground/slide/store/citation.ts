const NAME = String.raw`(?:van (?:der )?)?\p{Lu}[\p{L}’'-]{1,20}(?: \p{Lu}[\p{L}’'-]{1,20})?`;
const BEFORE_TITLE_OR_YEAR = String.raw`(?=, | \(| \d{4})`;
/** "Wang et al." or "Lamport, Shostak & Pease". A lone name comes second, since the name of a method looks like one. */
const AUTHORS = [String.raw`(?:${NAME}, ){0,6}${NAME} (?:& ${NAME}|et al\.)`, `${NAME}(?: and ${NAME})?`].map(
  (pattern) => new RegExp(pattern + BEFORE_TITLE_OR_YEAR, 'u'),
);
const YEAR = /(?<![\d.:])(?:1[6-9]|20)\d\d(?!\.?\d)/;
const PREPRINT = /arXiv:\d{4}\.\d{4,5}/;

function shortenClause(clause: string): string | undefined {
  const year = YEAR.exec(clause);
  const cited = year ? clause.slice(0, year.index + year[0].length) : '';
  const authors = AUTHORS.map((pattern) => pattern.exec(cited)?.[0]).find(Boolean);
  return year && authors ? `${authors.replace(/, .*/, ' et al.')} (${year[0]})` : PREPRINT.exec(clause)?.[0];
}

/** The first work that a module's source cites, as "Lamport et al. (1982)". Undefined if it cites none. */
export const shortenCitation = (source: string): string | undefined =>
  source.split(';').map(shortenClause).find(Boolean);
