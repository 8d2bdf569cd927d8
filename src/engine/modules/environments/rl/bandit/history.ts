/** Pictures of an agent's latest pulls. No learner reads this history. */
import { formatRounded } from '../../../../contract/format.ts';
import type { Hue } from '../../../../contract/frame.ts';
import type { MatrixCell, MatrixScene, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { nameArm } from './arms.ts';

const PULLS_SHOWN = 40;

const EXPLOITED: SceneStyle = { label: 'Exploited', colour: 'blue' };
const EXPLORED: SceneStyle = { label: 'Explored', colour: 'pink' };
const PULLED: SceneStyle = { label: 'Pulled', colour: 'blue' };
const BEST: SceneStyle = { label: 'Best arm', colour: 'green', pale: true };
const BLOCKED: SceneStyle = { label: 'Blocked by the adversary', colour: 'wrong', pale: true };
const ARM_COLOURS: readonly Hue[] = ['purple', 'ochre', 'cyan', 'pink', 'green'];

export interface Pull {
  step: number;
  arm: number;
  reward: number;
  /** Per arm: whether it had the highest true mean. None is marked against an adversary. */
  isBest: readonly boolean[];
  /** The arm that the adversary blocked, or -1. */
  blocked: number;
  /** Whether another arm had a higher estimate. Null if the learner has no estimates. */
  isExploratory: boolean | null;
  /** The probability of each arm, if the learner has them. */
  chances: Float32Array | null;
}

export function recordPull(history: Pull[], pull: Pull): void {
  history.push(pull);
  if (history.length > PULLS_SHOWN) history.shift();
}

function styleOfPull({ isExploratory }: Pull): SceneStyle {
  if (isExploratory === null) return PULLED;
  return isExploratory ? EXPLORED : EXPLOITED;
}

function describeArm(pull: Pull | undefined, arm: number): MatrixCell | null {
  if (!pull) return null;
  if (pull.arm === arm) return { style: styleOfPull(pull), text: formatRounded(pull.reward) };
  if (pull.blocked === arm) return { style: BLOCKED };
  return pull.isBest[arm] ? { style: BEST } : null;
}

/** A column for each pull, with its reward in the row of its arm. */
export function historyScene(history: readonly Pull[], armCount: number, agent: number): MatrixScene {
  const pulls = Array.from({ length: PULLS_SHOWN }, (_, index) => history.at(index));
  return {
    kind: 'matrix',
    label: `Agent ${agent}’s latest pulls`,
    caption: 'each with its reward, newest on the right',
    columns: pulls.map((pull) => (pull ? `Step ${pull.step}` : '')),
    rows: Array.from({ length: armCount }, (_, arm) => ({
      label: nameArm(arm),
      cells: pulls.map((pull) => describeArm(pull, arm)),
    })),
  };
}

/**
 * A line per arm: its probability at each recorded pull. `now` holds the current probabilities, after `steps`
 * steps.
 */
export function chancesScene(
  history: readonly Pull[],
  now: Float32Array,
  steps: number,
  agent: number,
): PlotScene {
  const moments = [...history, { step: steps + 1, chances: now }];
  const start = moments[0].step;
  const styleOf = (arm: number): SceneStyle => ({ label: '', colour: ARM_COLOURS[arm % ARM_COLOURS.length] });
  return {
    kind: 'plot',
    label: `Agent ${agent}’s chance of each arm`,
    main: true,
    x: { label: 'Step', range: [start, Math.max(start + PULLS_SHOWN, steps + 1)] },
    y: { label: 'Chance', unit: '%', range: [0, 100] },
    lines: Array.from(now, (_, arm) => ({
      positions: moments.flatMap(({ step, chances }) =>
        chances ? [[step, 100 * chances[arm]] as const] : [],
      ),
      style: styleOf(arm),
    })),
    points: Array.from(now, (chance, arm) => ({
      name: nameArm(arm),
      at: [steps + 1, 100 * chance],
      style: { ...styleOf(arm), glyph: String(arm + 1) },
      size: 'large',
    })),
  };
}
