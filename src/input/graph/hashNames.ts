/** In an edge list, "#" can start a comment or a node's name, such as a hashtag. The rest of the file shows which. */

import { type Delimiter, isComment, mostFrequent } from '../delimited.ts';
import { isNumeric } from '../numbers.ts';

/** As in "#news", but not "# news" or "##". */
const HASH_NAME = /^#[^\s#"][^"]*$/;

/** Whether a line could have a name that starts with "#" as its first or second cell. */
const mayHaveHashNames = (text: string): boolean => /^(?:[^#\n]{1,200}[\s,;|])?#[^\s#]/m.test(text);

export interface HashNames {
  /** The text with those names in quotes. */
  text: string;
  /** Lines that have the shape of an edge but were left as comments. */
  commentedOut: { line: number }[];
  /** A name that is used, although it could also start a comment. */
  example?: string;
}

interface Line {
  index: number;
  cells: string[];
  /** It is neither blank nor, by the usual rules, a comment. */
  isData: boolean;
}

/** What the file as a whole shows about its names. */
interface Survey {
  /** The lines that have as many cells as an edge, and are data or start with what could be a name. */
  candidates: Line[];
  /** All cells of the data lines. */
  dataCells: Set<string>;
  /** The names with "#" in the second column. */
  hashTargets: Set<string>;
  hasNumericIds: boolean;
  firstData: Line | undefined;
}

function surveyLines(texts: readonly string[], delimiter: Delimiter): Survey {
  const lines = texts.map((text, index) => ({
    index,
    cells: delimiter === ' ' ? text.trim().split(/\s+/) : text.split(delimiter).map((cell) => cell.trim()),
    isData: text.trim() !== '' && !isComment(text),
  }));
  const data = lines.filter(({ isData }) => isData);
  const width = Math.max(2, mostFrequent(data.map(({ cells }) => cells.length)).value);
  const candidates = lines.filter(
    ({ cells, isData }) => cells.length === width && (isData || HASH_NAME.test(cells[0])),
  );
  // After a number and a space, "#" more likely starts a remark.
  const hasHashTarget = ({ cells: [source, target] }: Line): boolean =>
    HASH_NAME.test(target) && !(delimiter === ' ' && isNumeric(source));
  return {
    candidates,
    dataCells: new Set(data.flatMap(({ cells }) => cells)),
    hashTargets: new Set(candidates.filter(hasHashTarget).map(({ cells }) => cells[1])),
    // The first line may be a header.
    hasNumericIds: data.length > 1 && data.slice(1).every(({ cells }) => isNumeric(cells[0])),
    firstData: data.at(0),
  };
}

/**
 * Classifies a line that starts with "#". "#news #tech" is an edge if one of its names is the target of an edge.
 * "#3 4" among numeric edges is an edge that was commented out.
 */
function classifyHashLine(
  { index, cells: [source, target] }: Line,
  { dataCells, hashTargets, hasNumericIds, firstData }: Survey,
): 'edge' | 'comment' | 'disabledEdge' {
  if (hashTargets.has(source) || hashTargets.has(target)) return 'edge';
  // Above the data, such a line is a title or header, unless it names a node.
  const isAboveData = firstData === undefined || index < firstData.index;
  if (isAboveData && !dataCells.has(target)) return 'comment';
  const isNodeWithoutHash = dataCells.has(source.slice(1));
  const canBeName = !isNodeWithoutHash && !hasNumericIds && !source.endsWith(':');
  if (canBeName) return 'edge';
  return isAboveData ? 'comment' : 'disabledEdge';
}

const quoteEndpoints = (cells: readonly string[]): string[] =>
  cells.map((cell, column) => (column < 2 && HASH_NAME.test(cell) ? `"${cell}"` : cell));

/** Quotes the node names that start with "#", so that their lines are not dropped as comments. */
export function quoteHashNames(text: string, delimiter: Delimiter): HashNames {
  const result: HashNames = { text, commentedOut: [] };
  if (!mayHaveHashNames(text)) return result;
  const texts = text.split('\n');
  const survey = surveyLines(texts, delimiter);
  for (const line of survey.candidates) {
    const { index, cells, isData } = line;
    const kind = isData ? 'data' : classifyHashLine(line, survey);
    if (kind === 'disabledEdge') result.commentedOut.push({ line: index + 1 });
    if (kind === 'edge') result.example ??= cells[0];
    if (kind === 'edge' || survey.hashTargets.has(cells[1]))
      texts[index] = quoteEndpoints(cells).join(delimiter);
  }
  return { ...result, text: texts.join('\n') };
}
