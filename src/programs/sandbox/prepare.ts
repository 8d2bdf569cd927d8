/**
 * Turns a user's program, as typed, into JavaScript for the QuickJS sandbox, with the same line numbers. `me` is the
 * object through which a program uses the simulator.
 */
import { type AnyNode, getLineInfo, parse } from 'acorn';
import { transform } from 'sucrase';
import type { ProgramFamily } from '../../engine/contract/program.ts';
import { entriesFor, meMembers } from '../api.ts';
import { describeUnknownName } from './names.ts';
import { ProgramError } from './programError.ts';

export interface PreparedSource {
  code: string;
  /** The members of `me` that the source mentions. */
  members: ReadonlySet<string>;
  /** The names that it reads from `me.params`, with their lines. */
  paramLines: ReadonlyMap<string, number>;
}

const LOOPS = ['WhileStatement', 'DoWhileStatement', 'ForStatement', 'ForInStatement', 'ForOfStatement'];

export const stripTypes = (source: string): string =>
  transform(source, { transforms: ['typescript'], disableESTransforms: true, keepUnusedImports: true }).code;

const isNode = (value: unknown): value is AnyNode =>
  typeof value === 'object' && value !== null && 'type' in value;

const isLoop = (node: AnyNode): boolean =>
  LOOPS.includes(node.type) || (node.type === 'LabeledStatement' && isLoop(node.body));

function visit(node: AnyNode, onNode: (node: AnyNode, parent?: AnyNode) => void, parent?: AnyNode): void {
  onNode(node, parent);
  for (const child of Object.values(node).flat()) if (isNode(child)) visit(child, onNode, node);
}

function describeUnsupported(node: AnyNode): string | null {
  if (/^(Import|Export|MetaProperty)/.test(node.type))
    return 'A program is one file without import or export. Pass its handlers to agent({ … }).';
  if (node.type === 'AwaitExpression' || ('async' in node && node.async))
    return 'Handlers cannot be async. Wait for a reply in onMessage, and for time to pass with me.after.';
  return null;
}

/** The name in `me.name`, or null for any other node. */
function memberName(node: AnyNode): string | null {
  if (node.type !== 'MemberExpression' || node.computed) return null;
  const isMe = node.object.type === 'Identifier' && node.object.name === 'me';
  return isMe && node.property.type === 'Identifier' ? node.property.name : null;
}

/** The names that a node reads from `me.params`, directly or by destructuring. */
function paramNames(node: AnyNode): string[] {
  if (node.type === 'MemberExpression' && !node.computed && memberName(node.object) === 'params')
    return node.property.type === 'Identifier' ? [node.property.name] : [];
  if (node.type !== 'VariableDeclarator' || node.id.type !== 'ObjectPattern') return [];
  if (!node.init || memberName(node.init) !== 'params') return [];
  return node.id.properties.flatMap((one) =>
    one.type === 'Property' && !one.computed && one.key.type === 'Identifier' ? one.key.name : [],
  );
}

interface Insertion {
  at: number;
  text: string;
}

function applyInsertions(code: string, insertions: readonly Insertion[]): string {
  let result = '';
  let copied = 0;
  // The sort is stable, so a loop is closed before the next one opens at the same position.
  for (const { at, text } of insertions.toSorted((a, b) => a.at - b.at)) {
    result += code.slice(copied, at) + text;
    copied = at;
  }
  return result + code.slice(copied);
}

/** Walks the syntax tree once to reject what is unsupported, to list what is used of `me`, and to mark the loops. */
function analyze(code: string, family: ProgramFamily): PreparedSource {
  const known = entriesFor(meMembers, family).map(({ name }) => name);
  const members = new Set<string>();
  const paramLines = new Map<string, number>();
  const insertions: Insertion[] = [];
  const lineOf = (node: AnyNode): number => getLineInfo(code, node.start).line;
  visit(parse(code, { ecmaVersion: 2023, sourceType: 'module' }), (node, parent) => {
    const name = memberName(node);
    if (name !== null && !known.includes(name)) {
      const advice = 'Keep your own values in variables or me.state.';
      throw new ProgramError(describeUnknownName('me.', name, meMembers, family, advice), lineOf(node));
    }
    const problem = describeUnsupported(node);
    if (problem !== null) throw new ProgramError(problem, lineOf(node));
    if (name !== null) members.add(name);
    for (const key of paramNames(node)) if (!paramLines.has(key)) paramLines.set(key, lineOf(node));
    // QuickJS gives an interrupted loop the line of the statement before it. So `loop` becomes `{me;loop}`, in which
    // `me;` has no effect and is on the loop's own line. A label must stay with its loop, and is wrapped with it.
    if (isLoop(node) && parent?.type !== 'LabeledStatement')
      insertions.push({ at: node.start, text: '{me;' }, { at: node.end, text: '}' });
  });
  return { code: applyInsertions(code, insertions), members, paramLines };
}

/** Throws a ProgramError for a syntax error, or for a construct or member of `me` that does not exist here. */
export function prepare(source: string, family: ProgramFamily): PreparedSource {
  try {
    return analyze(stripTypes(source), family);
  } catch (error) {
    if (error instanceof ProgramError) throw error;
    const { message, loc } = error as Error & { loc?: { line: number } };
    if (!loc) throw new ProgramError('The program is nested too deeply.');
    throw new ProgramError(`Syntax error: ${message.replace(/ \(\d+:\d+\)$/, '')}`, loc.line);
  }
}
