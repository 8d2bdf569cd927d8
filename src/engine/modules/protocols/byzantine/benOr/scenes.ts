// The picture of Ben-Or's agreement: tables with a row per agent. t is the number of faults tolerated.

import { HONEST } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixScene, Scene } from '../../../../contract/scene.ts';
import { agentRows, listShownAgents } from '../../shared/agentRows.ts';
import { bitStyle, roundsScene } from '../shared/roundsScene.ts';
import { type BenOr, NO_PROPOSAL, REPORT } from './state.ts';

const describeVote = (vote: number): MatrixCell =>
  vote === NO_PROPOSAL
    ? { style: { label: 'No proposal', colour: 'grey', glyph: '?' } }
    : { style: bitStyle(vote), text: String(vote) };

/** The votes that each honest agent has counted in its current step, sorted by value. */
function tallyScene({ state, host, rules, n, t, byzantine }: BenOr): MatrixScene {
  const quorum = rules.quorum(n, t);
  // One unlabelled column for each vote that a step waits for.
  const columns = listShownAgents(host)
    .slice(0, quorum)
    .map(() => '');
  const rows = agentRows(host, (agent) => {
    const { rounds, round, step, finished } = state.agents[agent];
    const counts = rounds.get(round)?.[step].counts ?? [];
    return {
      cells: counts.flatMap((count, vote) => Array.from({ length: count }, () => describeVote(vote))),
      note: finished ? 'finished' : `round ${round} ${step === REPORT ? 'reports' : 'proposals'}`,
    };
  });
  const toPropose = rules.proposeThreshold(n, t, byzantine);
  const toDecide = rules.decideThreshold(n, t, byzantine);
  return {
    kind: 'matrix',
    label: 'Votes counted',
    caption: `${toPropose} equal reports make a proposal, and ${toDecide} equal proposals a decision`,
    main: true,
    yields: true,
    minWidth: 420,
    columns,
    rows: rows.filter((_, agent) => host.byzantine[agent] === HONEST),
  };
}

export const scenes = (benOr: BenOr): Scene[] => [
  tallyScene(benOr),
  roundsScene(benOr.state.decisions, benOr.host),
];
