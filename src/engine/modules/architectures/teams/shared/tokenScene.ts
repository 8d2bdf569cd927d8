/** What a team's token budget is spent on: one bar for the mean task, beside the team. All in a unit square. */
import { formatNumber, formatShare } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import { drawBlock } from '../../../../contract/plotLayout.ts';
import type { PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { LISTENING, UNDERSTANDING, WORKING } from '../../../../contract/work.ts';
import type { CommonValues } from './commonValues.ts';
import { ASPECT, drawTeam, LEFT, TOP } from './progressScene.ts';
import type { TaskRun } from './state.ts';
import { REWORK, type Totals } from './totals.ts';

/** `types` are activity types. */
const USES: readonly { style: SceneStyle; types: readonly number[] }[] = [
  { style: { label: 'Reading the task', colour: 'ink' }, types: [UNDERSTANDING] },
  { style: { label: 'Messages', colour: 'pink' }, types: [LISTENING] },
  { style: { label: 'Work', colour: 'blue' }, types: [WORKING, REWORK] },
];
const UNSPENT: SceneStyle = { label: 'Unspent', colour: 'grey', pale: true };
const BAR = { bottom: 0.2, height: TOP - 0.25 };
/** A part of the bar that is too narrow for its words leaves them to the legend. */
const [MIN_TEXT_WIDTH, LETTER_WIDTH] = [0.1, 0.014];

const formatTokens = (tokens: number): string => `${formatNumber(tokens / 1000, 2)} k`;

export function tokenScene(
  { run, totals, common }: { run: TaskRun | null; totals: Totals; common: CommonValues },
  { n }: Host,
): PlotScene {
  const budget = 1000 * common.budget * (common.budgetFor === 'each' ? n : 1);
  const tasks = Math.max(1, totals.submittedTasks);
  const uses = USES.map(({ style, types }) => ({
    style,
    tokens: types.reduce((sum, type) => sum + totals.tokens[type], 0) / tasks,
  }));
  const spent = uses.reduce((sum, { tokens }) => sum + tokens, 0);
  const parts = [...uses, { style: UNSPENT, tokens: Math.max(0, budget - spent) }];
  // Tasks from before the budget was lowered may have spent more than it.
  const widthOf = (tokens: number): number => ((1 - LEFT) * tokens) / Math.max(budget, spent);
  const bar: PlotPoint[] = [];
  let left = LEFT;
  for (const { style, tokens } of parts) {
    const width = widthOf(tokens);
    const block = drawBlock(style.label, style, [left + width / 2, BAR.bottom], [width, BAR.height]);
    const fitting = (text: string): string | undefined =>
      width >= Math.max(MIN_TEXT_WIDTH, LETTER_WIDTH * text.length) ? text : undefined;
    if (tokens > 0) bar.push({ ...block, text: fitting(formatTokens(tokens)), note: fitting(style.label) });
    left += width;
  }
  const stoppedShare = totals.stoppedByBudget / tasks;
  return {
    kind: 'plot',
    label: 'Tokens per task',
    aspect: ASPECT,
    minor: true,
    isLabelled: true,
    showsMessages: true,
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines: [],
    points: [...drawTeam(n, (agent) => Boolean(run?.busy[agent])), ...bar],
    landmarks: [
      {
        at: [LEFT, 0.9],
        text: `${formatShare(stoppedShare)} of tasks run out of tokens`,
        colour: stoppedShare >= 0.5 ? 'wrong' : 'ink',
        isLarge: true,
        anchor: 'start',
      },
      { at: [1, 0.08], text: `Mean tokens per task, of a budget of ${formatTokens(budget)}`, anchor: 'end' },
    ],
    data: parts.map(({ style, tokens }) => ({ Use: style.label, 'Tokens per task': tokens })),
  };
}
