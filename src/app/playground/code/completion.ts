/**
 * Completion and hover help in the code editor. A program declares its handlers in `agent({ … })`, and each handler
 * acts through the object `me`. Both are described in `programs/api.ts`.
 */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { completionPath, javascriptLanguage, scopeCompletionSource } from '@codemirror/lang-javascript';
import { syntaxTree } from '@codemirror/language';
import type { EditorState, Extension } from '@codemirror/state';
import { hoverTooltip, type Tooltip } from '@codemirror/view';
import type { ProgramFamily } from '../../../engine/contract/program.ts';
import { agentFields, type ApiEntry, entriesFor, meMembers } from '../../../programs/api.ts';

const WORD = /^\w*$/;

/** Whether a position is directly inside the object that is passed to `agent`. */
function isAgentField(state: EditorState, position: number): boolean {
  let node = syntaxTree(state).resolveInner(position, -1);
  while (node.parent && ['PropertyDefinition', 'Property'].includes(node.name)) node = node.parent;
  // In the syntax tree, the object's parent is the argument list, which follows the name of the called function.
  const callee = node.name === 'ObjectExpression' ? node.parent?.prevSibling : null;
  return callee ? state.sliceDoc(callee.from, callee.to) === 'agent' : false;
}

const memberCompletion = ({ name, usage, help }: ApiEntry): Completion => ({
  label: name,
  detail: usage.slice(`me.${name}`.length),
  info: help,
  type: usage.includes('(') ? 'method' : 'property',
});

const fieldCompletion = ({ name, usage, help }: ApiEntry): Completion => ({
  label: name,
  apply: `${usage},`,
  info: help,
  type: 'property',
});

function complete(context: CompletionContext, family: ProgramFamily): CompletionResult | null {
  const word = context.matchBefore(/\w{0,40}/);
  const from = word?.from ?? context.pos;
  if (completionPath(context)?.path.join('.') === 'me')
    return { from, options: entriesFor(meMembers, family).map(memberCompletion), validFor: WORD };
  if ((word?.text || context.explicit) && isAgentField(context.state, context.pos))
    return { from, options: entriesFor(agentFields, family).map(fieldCompletion), validFor: WORD };
  return null;
}

/** The API entries that a word can name, given its place in the program. */
function entriesAt(state: EditorState, { from, to }: { from: number; to: number }): readonly ApiEntry[] {
  const prefix = 'me.';
  if (state.sliceDoc(Math.max(0, from - prefix.length), from) === prefix) return meMembers;
  return isAgentField(state, to) ? agentFields : [];
}

function explain(state: EditorState, position: number): Tooltip | null {
  const word = state.wordAt(position);
  if (!word) return null;
  const entry = entriesAt(state, word).find(({ name }) => name === state.sliceDoc(word.from, word.to));
  if (!entry) return null;
  const dom = Object.assign(document.createElement('div'), { className: 'cm-api-help' });
  dom.append(Object.assign(document.createElement('code'), { textContent: entry.usage }), entry.help);
  return { pos: word.from, end: word.to, above: true, create: () => ({ dom }) };
}

export const apiHelp = (family: ProgramFamily): Extension => [
  javascriptLanguage.data.of({ autocomplete: (context: CompletionContext) => complete(context, family) }),
  // Of the global objects, only Math is offered.
  javascriptLanguage.data.of({
    autocomplete: scopeCompletionSource(Object.assign(Object.create(null), { Math })),
  }),
  hoverTooltip(({ state }, position) => explain(state, position)),
];
