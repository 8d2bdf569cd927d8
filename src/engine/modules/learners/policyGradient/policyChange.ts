/** How policy gradient learners show whether an action did better or worse than expected. */
import type { Play } from '../../../contract/play.ts';
import type { MatrixCell, MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import { percentCell } from '../shared/latestUpdate.ts';
import { actionNames, formatSigned, formatValue, textCell, workingsScene } from '../shared/workings.ts';

/** A table shows the start of an episode, up to this many steps. */
export const MAX_STEPS_SHOWN = 8;

const BETTER: SceneStyle = { label: 'Better than expected', colour: 'cyan', pale: true };
const WORSE: SceneStyle = { label: 'Worse than expected', colour: 'ochre', pale: true };
const UNCHANGED: SceneStyle = { label: '', colour: 'grey', pale: true };

export const styleOfChange = (advantage: number): SceneStyle =>
  advantage === 0 ? UNCHANGED : advantage > 0 ? BETTER : WORSE;

/** REINFORCE's update from one episode. */
export interface EpisodeUpdate {
  length: number;
  hasBaseline: boolean;
  /** Its first steps. */
  steps: { action: number; return: number; advantage: number }[];
  /** The probability of its first action in its first state. */
  before: number;
  after: number;
}

export function episodeScene(play: Play, agent: number, update: EpisodeUpdate): MatrixScene {
  const { length, hasBaseline, steps, before, after } = update;
  const names = actionNames(play);
  const columns = Array.from({ length: MAX_STEPS_SHOWN }, (_, t) => `Step ${t + 1}`);
  const listCells = (read: (step: EpisodeUpdate['steps'][number]) => MatrixCell): (MatrixCell | null)[] =>
    columns.map((_, t) => (t < steps.length ? read(steps[t]) : null));
  const [from, to] = [before, after].map((probability) => percentCell(probability).text);
  return workingsScene({
    label: `Agent ${agent}’s last episode`,
    caption: `${length} ${length === 1 ? 'step' : 'steps'}${length > steps.length ? ` (${steps.length} shown)` : ''}, after which the chance of ${names[steps[0].action]} went from ${from} to ${to}`,
    columns,
    rows: [
      {
        label: 'Action',
        cells: listCells(({ action, advantage }) => textCell(names[action], styleOfChange(advantage))),
      },
      { label: 'Return', cells: listCells((step) => textCell(formatValue(step.return, 1))) },
      ...(hasBaseline
        ? [
            {
              label: 'Advantage',
              cells: listCells(({ advantage }) =>
                textCell(formatSigned(advantage, 1), styleOfChange(advantage)),
              ),
            },
          ]
        : []),
    ],
  });
}
