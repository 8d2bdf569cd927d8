/** The headline of Design a team: what more agents do, and the largest loss. It is bookkeeping, and names no remedy. */
import {
  metricOf,
  type Use,
  USE_IDS,
  USES,
} from '../../engine/modules/environments/workloads/learningTeam/time.ts';
import type { ExampleAnswer } from './answer.ts';
import { type DesignPoint, type DesignResult, say, type Wording } from './finding.ts';
import { doublingFactor, findEnough, lastPoint, sizeOf } from './lines.ts';

/** The last doubling of the team multiplies its output by at least this much, if that keeps up with the size. */
const KEEPS_UP = 1.8;
/** Below this factor, the output has stopped growing. */
const STALLS = 1.15;
/** A team that has stalled is large enough with this share of its final output. */
const ENOUGH = 0.9;

const LOSSES = USE_IDS.filter((use) => use !== 'solving');

const pathOf = (use: Use): string => `environment.${metricOf(use)}`;

function wordGrowth(team: DesignResult): Wording {
  const { peak } = team.shape;
  if (peak !== undefined) return say`The team solves most with about ${sizeOf(peak)}.`;
  const factor = doublingFactor(team);
  if (factor >= KEEPS_UP) return say`More agents keep solving more.`;
  if (factor >= STALLS) return say`More agents add less and less.`;
  const enough = findEnough(team, (mean) => mean >= ENOUGH * lastPoint(team).mean) ?? lastPoint(team).at;
  return say`Beyond about ${sizeOf(enough)}, more add little.`;
}

function wordLoss({ at, metric }: DesignPoint): Wording {
  const loss = LOSSES.reduce((largest, use) =>
    metric(pathOf(use)) > metric(pathOf(largest)) ? use : largest,
  );
  const share = Math.round(metric(pathOf(loss)));
  return at === 1
    ? say`Your one agent spends ${share}% of its time ${USES[loss].phrase.replace('their', 'its')}.`
    : say`Your ${at} spend ${share}% of their time ${USES[loss].phrase}.`;
}

export const answerDesign: ExampleAnswer = {
  word: ({ current }) => say`${wordGrowth(current)}\n${wordLoss(current.now)}`,
  metrics: LOSSES.map(pathOf),
};
