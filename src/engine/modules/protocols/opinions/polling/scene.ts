import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixRow, MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import type { PollRecord } from './pollLog.ts';
import { opinionNames, type PollState } from './state.ts';

/** By opinion: B is 0 and A is 1. */
const HUES = ['ochre', 'blue'] as const;

const heldStyle = (opinion: number): SceneStyle => ({
  label: `Opinion ${opinionNames[opinion]}`,
  colour: HUES[opinion],
  glyph: opinionNames[opinion],
});

const replyStyle = (opinion: number): SceneStyle => ({
  ...heldStyle(opinion),
  label: `Sampled ${opinionNames[opinion]}`,
  pale: true,
});

function pollRow({ before, replies, after }: PollRecord, agent: number, samples: number): MatrixRow {
  const sampled = Array.from({ length: samples }, (_, index): MatrixCell | null => {
    const reply = replies.at(index);
    if (!reply) return null;
    const source = reply.peer === agent ? 'itself' : reply.peer;
    return { style: replyStyle(reply.opinion), text: `${opinionNames[reply.opinion]} from ${source}` };
  });
  const outcome = after === undefined ? null : { style: heldStyle(after) };
  const hasSwitched = outcome !== null && after !== before;
  return {
    agent,
    cells: [
      { style: heldStyle(before) },
      ...sampled,
      hasSwitched ? { ...outcome, mark: 'Switched' } : outcome,
    ],
  };
}

/** The support for A among all agents, which the few rows above may not reflect. */
function totalRow({ published, countA }: PollState, n: number, samples: number): MatrixRow {
  const countCell = (count: number): MatrixCell => ({
    style: { label: '', colour: 'grey', pale: true },
    text: `${count} for A`,
  });
  // `published` holds the opinions at the start of the round.
  const countBefore = published.reduce((sum, opinion) => sum + opinion, 0);
  const cells = [countCell(countBefore), ...Array<null>(samples).fill(null), countCell(countA)];
  return { label: `All ${n}`, cells, isSummary: true, startsGroup: true };
}

/** The latest poll of each of the first agents, from its old opinion through its sample to its new opinion. */
export function pollScene(state: PollState, { n }: Host, samples: number): MatrixScene {
  const { records } = state.pollLog;
  return {
    kind: 'matrix',
    label: 'This round',
    caption: `each agent adopts the majority of its sample${n > records.length ? `; first ${records.length} of ${n} agents` : ''}`,
    columns: ['Before', ...Array.from({ length: samples }, (_, index) => `Sample ${index + 1}`), 'After'],
    rows: [...records.map((record, agent) => pollRow(record, agent, samples)), totalRow(state, n, samples)],
  };
}
