/** In an edge list, "#" can start a comment or a node's name, such as a hashtag. The rest of the file shows which. */

import { type Delimiter, isComment, mostFrequent } from '../delimited.ts';
import { isNumeric } from '../numbers.ts';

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

/** Quotes the node names that start with "#", so that their lines are not dropped as comments. */
export function quoteHashNames(text: string, delimiter: Delimiter): HashNames {
  if (!mayHaveHashNames(text)) return { text, commentedOut: [] };
  const lines = text.split('\n');
  const rows = lines.map((line) =>
    delimiter === ' ' ? line.trim().split(/\s+/) : line.split(delimiter).map((cell) => cell.trim()),
  );
  const isData = lines.map((line) => line.trim() !== '' && !isComment(line));
  const data = rows.filter((_, i) => isData[i]);
  const width = Math.max(2, mostFrequent(data.map(({ length }) => length)).value);
  const plainNames = new Set(data.flat());
  const hasNumericIds = data.length > 0 && data.every(([first], i) => i === 0 || isNumeric(first));
  /** Whether a line has as many cells as an edge, and is data or starts with what could be a name. */
  const isCandidate = (i: number): boolean =>
    rows[i].length === width && (isData[i] || HASH_NAME.test(rows[i][0]));
  // The names with "#" in the second column. After a number and a space, "#" more likely starts a remark.
  const secondNames = new Set(
    rows.flatMap(([first, second], i) =>
      isCandidate(i) && HASH_NAME.test(second) && !(delimiter === ' ' && isNumeric(first)) ? second : [],
    ),
  );
  const firstData = isData.indexOf(true);
  const result: HashNames = { text, commentedOut: [] };

  /**
   * What a line is that starts with "#" and has as many cells as an edge. "#news #tech" is an edge if one of its names
   * ends another edge. "#3 4" among numeric edges is an edge that was commented out.
   */
  function classifyHashLine(i: number): 'edge' | 'comment' | 'disabledEdge' {
    const [first, second] = rows[i];
    if (secondNames.has(first) || secondNames.has(second)) return 'edge';
    // Above the data, such a line is a title or header, unless it names a node.
    if (firstData < 0 || (i < firstData && !plainNames.has(second))) return 'comment';
    const isNodeWithoutHash = plainNames.has(first.slice(1));
    const cannotBeName = isNodeWithoutHash || (hasNumericIds && data.length > 1) || first.endsWith(':');
    if (!cannotBeName) return 'edge';
    return i > firstData ? 'disabledEdge' : 'comment';
  }

  for (const [i, cells] of rows.entries()) {
    if (!isCandidate(i)) continue;
    const [first, second] = cells;
    if (!isData[i]) {
      const kind = classifyHashLine(i);
      if (kind === 'disabledEdge') result.commentedOut.push({ line: i + 1 });
      if (kind !== 'edge') continue;
      result.example ??= first;
    } else if (!secondNames.has(second)) continue;
    lines[i] = cells.map((cell, k) => (k < 2 && HASH_NAME.test(cell) ? `"${cell}"` : cell)).join(delimiter);
  }
  return { ...result, text: lines.join('\n') };
}
