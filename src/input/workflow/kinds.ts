/** What a node of a flowchart stands for: a model call, a tool, or no work at all. */
import { START, type WorkflowNode } from '../../engine/contract/workflow.ts';
import type { Chart, ChartNode } from './flowchart.ts';
import {
  ACTION,
  END_WORD,
  ENTRY_NAME,
  EXIT_NAME,
  MARKER_NAME,
  MODEL_WORK,
  PERSON_NAME,
  START_WORD,
  STORE_NAME,
  TOOL_NAME,
} from './vocabulary.ts';

export type NodeKind = 'call' | 'tool' | 'terminal' | 'store' | 'junction';

export const ASSUMED_TIME = { seconds: { base: 3, variation: 0.3 } } satisfies WorkflowNode;
export const ASSUMED_TOKENS = { input: 1000, output: 300 } satisfies WorkflowNode;

export const isWork = (kind?: NodeKind): boolean => kind === 'call' || kind === 'tool';

export function guessKinds({ nodes, links, isLangGraph }: Chart): Map<string, NodeKind> {
  const isMostly = (shape: ChartNode['shape']): boolean =>
    nodes.size > 4 &&
    [...nodes.values()].every((node) => [shape, 'junction', 'decision'].includes(node.shape));

  function guess(name: string, { words, shape }: ChartNode): NodeKind {
    if (name === START || shape === 'junction') return 'junction';
    if (shape === 'store' || shape === 'note') return 'store';
    if (!isLangGraph && shape !== 'decision' && MARKER_NAME.test(words)) return 'terminal';
    if (shape === 'decision' || MODEL_WORK.test(words)) return 'call';
    if (TOOL_NAME.test(words)) return 'tool';
    if (isLangGraph) return 'call';
    if (STORE_NAME.test(words)) return ACTION.test(words) ? 'tool' : 'store';
    if ([START_WORD, END_WORD, PERSON_NAME].some((pattern) => pattern.test(words))) return 'terminal';
    const isFirst = links.every(({ source, target }) => target !== name || source === START);
    const isLast = links.every(({ source, target }) => source !== name || !nodes.has(target));
    // Some authors draw every step with round ends.
    const isDrawnAsEnd = (shape === 'terminal' || shape === 'data') && !isMostly(shape);
    if (isFirst && (isDrawnAsEnd || ENTRY_NAME.test(words))) return 'terminal';
    return isLast && (isDrawnAsEnd || EXIT_NAME.test(words)) ? 'terminal' : 'call';
  }
  return new Map(Array.from(nodes, ([name, node]) => [name, guess(name, node)]));
}
