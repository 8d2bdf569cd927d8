import { type ParsedGraph, NameIndex, quote } from './parsedGraph.ts';
import type { Resumable } from '../../../contract/resumable.ts';
import { forEachLine } from '../../../parsing/lines.ts';
import { EdgeList } from '../build/edges.ts';
import { sortNumericNames } from './numericOrder.ts';

const ARROWS = new Set(['--', '->', '<->', '<-', '—', '–', '-']);
/** A name in CSV quotes, or a bare word. */
const TOKEN = /"((?:[^"]|""){1,1000})"|[^\s,;]+/g;
const EXPECTED = 'expected two names such as "1 2" (a third column may be a weight)';

/**
 * Reads one edge per line: two names separated by spaces, tabs, commas, semicolons or an arrow. A single name
 * is an isolated node. `#`, `%` and `//` start a comment. Nodes are sorted if all names are integers, and are
 * otherwise in order of appearance. An error names the line.
 */
export function* readEdgeList(text: string): Resumable<ParsedGraph> {
  const names = new NameIndex();
  // Allocate for the worst case, 4 characters per edge, because growing would copy millions of edges without yielding.
  const edges = new EdgeList(text.length / 4);
  let weighted = 0;
  let hasSeenData = false;
  yield* forEachLine(text, /\r\n?|\n/, (line, lineNumber) => {
    const tokens = tokenize(line);
    if (tokens.length === 0) return;
    const isHeaderLine = !hasSeenData && isHeader(tokens);
    hasSeenData = true;
    if (isHeaderLine) return;
    const hasWeight = tokens.length === 3 && Number.isFinite(Number(tokens[2]));
    if (tokens.length > 2 && !hasWeight) {
      throw new Error(`line ${lineNumber}: found ${quote(line.trim())}, ${EXPECTED}`);
    }
    const source = names.intern(tokens[0]);
    if (tokens.length === 1) return;
    edges.push(source, names.intern(tokens[1]));
    if (hasWeight) weighted++;
  });
  if (names.list.length === 0) throw new Error(`line 1: found no edges, ${EXPECTED}`);
  const warnings =
    weighted > 0 ? [`The third column of ${weighted} lines was read as a weight and ignored.`] : [];
  return yield* sortNumericNames({ names: names.list, edges, positions: null, groups: null, warnings });
}

/** Splits a line into tokens, dropping arrows, comments and trailing attributes in braces. */
function tokenize(line: string): string[] {
  const tokens: string[] = [];
  TOKEN.lastIndex = 0;
  // Four tokens are already an error, and the whole file may be on one line.
  while (tokens.length < 4) {
    const [token, quotedName] = TOKEN.exec(line) ?? [];
    if (token === undefined) break;
    if (ARROWS.has(token)) continue;
    if (token.startsWith('#') || token.startsWith('%') || token.startsWith('//') || token.startsWith('{'))
      break;
    tokens.push(quotedName?.replaceAll('""', '"') ?? token);
  }
  return tokens;
}

function isHeader(tokens: readonly string[]): boolean {
  return tokens.length >= 2 && /^(source|from)$/i.test(tokens[0]) && /^(target|to)$/i.test(tokens[1]);
}
