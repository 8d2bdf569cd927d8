// What the primary told each replica about one batch, and the votes for each version, for the picture.

import { HONEST, type Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { historyAt } from '../../shared/replicatedLog/history.ts';
import { isMalicious } from '../shared/adversary.ts';
import { hasAgent } from '../shared/agentSet.ts';
import { byzantineQuorum } from '../shared/quorums.ts';
import { NULL_BATCH } from '../shared/requests.ts';
import { primaryOfView, type State } from './state.ts';

/** The columns, the votes' width and the height of all rows, as shares of the picture. */
const X = { primary: 0.05, replica: 0.34, votes: 0.57 };
const VOTES_WIDTH = 0.43;
const ROWS_HEIGHT = 0.88;
const VOTE_HEIGHT = 0.12;

/** A is the genuine batch, and B one that a Byzantine replica made up. `y` is the height of its row of votes. */
const VERSIONS = {
  A: { style: { label: '', colour: 'blue', glyph: 'A' }, y: 0.66 },
  B: { style: { label: '', colour: 'purple', glyph: 'B' }, y: 0.22 },
} satisfies Record<string, { style: SceneStyle; y: number }>;
type Version = keyof typeof VERSIONS;
const VERSION_NAMES: readonly Version[] = ['A', 'B'];

const LIAR: SceneStyle = { label: '', colour: 'wrong' };
const INK: SceneStyle = { label: '', colour: 'ink' };
const HONEST_REPLICA: SceneStyle = { label: '', colour: 'grey' };
const CRASHED: SceneStyle = { label: '', colour: 'grey', pale: true, glyph: '×' };

/** The votes on one sequence number, in the first view in which it was proposed. */
interface BatchVotes {
  sequence: number;
  primary: number;
  /** By agent, the versions for which it has voted. An honest one votes for the first that it is told. */
  votes: Version[][];
  /** What the honest replicas executed. */
  executed: Version[];
}

type Shapes = Required<Pick<PlotScene, 'lines' | 'points' | 'landmarks'>>;

/** The latest executed batch, or the next one if that has left the logs or no quorum is running. */
function chooseSequence({ replicas, history }: State, host: Host): number {
  const isDiscarded = replicas.some(({ stableCheckpoint }) => stableCheckpoint.sequence >= history.length);
  const running = replicas.filter((_, agent) => host.alive[agent]).length;
  return isDiscarded || running < byzantineQuorum(host.n) ? history.length + 1 : history.length;
}

function readBatchVotes(state: State, host: Host): BatchVotes {
  const { replicas, history, fakeDigests } = state;
  const sequence = chooseSequence(state, host);
  const honest = replicas.filter((_, agent) => host.byzantine[agent] === HONEST);
  const entries = honest.flatMap(({ log }) => log.get(sequence) ?? []);
  const views = entries.flatMap(({ firstProposal }) => firstProposal?.view ?? []);
  const view = views.length > 0 ? Math.min(...views) : Math.max(0, ...honest.map((replica) => replica.view));
  const toVersions = (digests: number[]): Version[] => [
    ...new Set(
      digests
        .filter((digest) => digest !== NULL_BATCH.digest)
        .map((digest): Version => (fakeDigests.includes(digest) ? 'B' : 'A')),
    ),
  ];
  const tallies = entries.flatMap((entry) => entry.tallies).filter((tally) => tally.view === view);
  const listVotes = (agent: number): number[] => {
    if (host.byzantine[agent] !== HONEST)
      return tallies
        .filter(({ prepares, commits }) => hasAgent(prepares, agent) || hasAgent(commits, agent))
        .map(({ digest }) => digest);
    const proposal = replicas[agent].log.get(sequence)?.firstProposal;
    return proposal?.view === view ? [proposal.digest] : [];
  };
  const agreed = historyAt(history, sequence - 1)?.batch;
  const executed = honest
    .filter(({ lastExecuted }) => sequence <= lastExecuted)
    .flatMap(({ log }) => (log.get(sequence)?.commitCertificate?.batch ?? agreed)?.digest ?? []);
  return {
    sequence,
    primary: primaryOfView(host.n, view),
    votes: replicas.map((_, agent) => toVersions(listVotes(agent))),
    executed: toVersions(executed),
  };
}

/** An honest backup takes the look of the version that it was `told`. */
function createNode(host: Host, agent: number, at: PlotPosition, height: number, told?: Version): PlotPoint {
  const isLiar = isMalicious(host, agent);
  const name = `${isLiar ? 'Liar' : 'Agent'} ${agent}`;
  const node = { name, at, size: 'node', room: [0.12, height], agent } as const;
  if (!host.alive[agent]) return { ...node, name: `${name}, crashed`, style: CRASHED };
  if (isLiar) return { ...node, style: LIAR, text: 'liar' };
  if (!told) return { ...node, style: HONEST_REPLICA };
  return { ...node, name: `${name} was told ${told}`, style: VERSIONS[told].style };
}

/** The primary and the backups, which are sorted by their votes so that no lines cross. */
function drawReplicas({ primary, votes }: BatchVotes, host: Host): Omit<Shapes, 'landmarks'> {
  const rank = (agent: number): number =>
    Number(votes[agent].includes('B')) - Number(votes[agent].includes('A'));
  const backups = [...votes.keys()].filter((agent) => agent !== primary).sort((a, b) => rank(a) - rank(b));
  const pitch = ROWS_HEIGHT / backups.length;
  const source: PlotPosition = [X.primary, ROWS_HEIGHT / 2];
  const lines: PlotLine[] = [];
  const points = [createNode(host, primary, source, 1)];
  for (const [row, agent] of backups.entries()) {
    const y = ROWS_HEIGHT - (row + 0.5) * pitch;
    points.push(createNode(host, agent, [X.replica, y], 0.9 * pitch, votes[agent].at(0)));
    for (const version of votes[agent]) {
      const { style, y: votesY } = VERSIONS[version];
      lines.push({
        positions: [
          [X.replica, y],
          [X.votes, votesY],
        ],
        style,
      });
      if (host.byzantine[agent] === HONEST) lines.push({ positions: [source, [X.replica, y]], style });
    }
  }
  return { lines, points };
}

function describeVersion(
  { executed, votes }: BatchVotes,
  version: Version,
  quorum: number,
): { text: string; note?: string } {
  const countVotes = (one: Version): number => votes.filter((own) => own.includes(one)).length;
  const count = countVotes(version);
  const note = `${count} of ${votes.length} votes`;
  // A view change discards the tallies of the old view, so its counts are incomplete.
  const isOutdated = executed.some((one) => countVotes(one) < quorum);
  if (executed.includes(version)) {
    const text = executed.length > 1 ? `Some execute ${version}` : `✓ ${version} is agreed`;
    return { text, note: isOutdated ? 'kept by the new view' : note };
  }
  if (count >= quorum) return { text: `${version} has a quorum`, note };
  if (executed.length === 0) return { text: `${version} waits`, note };
  if (count === 0) return { text: `No votes for ${version}` };
  return { text: `${version} is outvoted`, note: isOutdated ? undefined : note };
}

/** A row of votes for each version, in front of the line that marks a quorum. */
function drawVotes(batch: BatchVotes, host: Host): Shapes {
  const quorum = byzantineQuorum(host.n);
  const pitch = VOTES_WIDTH / host.n;
  const rows = VERSION_NAMES.map((version) => {
    const { style, y } = VERSIONS[version];
    const voters = [...batch.votes.keys()].filter((agent) => batch.votes[agent].includes(version));
    const points = Array.from({ length: Math.max(quorum, voters.length) }, (_, place): PlotPoint => {
      const agent = voters.at(place);
      const tile = {
        at: [X.votes + (place + 0.5) * pitch, y],
        size: 'tile',
        room: [0.9 * pitch, VOTE_HEIGHT],
      } as const;
      if (agent === undefined)
        return {
          ...tile,
          name: `A vote that ${version} lacks`,
          style: { label: '', colour: 'grey', isMissing: true },
        };
      const look = isMalicious(host, agent) ? { style: LIAR, text: 'liar' } : { style };
      return { ...tile, ...look, name: `Agent ${agent} votes for ${version}`, agent };
    });
    const landmark: Shapes['landmarks'][number] = {
      at: [X.votes + (quorum * pitch) / 2, y - 0.9 * VOTE_HEIGHT],
      ...describeVersion(batch, version, quorum),
      colour: batch.executed.includes(version) ? style.colour : undefined,
    };
    return { points, landmark };
  });
  const x = X.votes + quorum * pitch;
  return {
    lines: [
      {
        positions: [
          [x, 0.08],
          [x, 0.75],
        ],
        style: INK,
        look: 'dashed',
      },
    ],
    points: rows.flatMap(({ points }) => points),
    landmarks: [{ at: [x, 0.79], text: 'quorum' }, ...rows.map(({ landmark }) => landmark)],
  };
}

export function versionsScene(state: State, host: Host): PlotScene {
  const batch = readBatchVotes(state, host);
  const [replicas, votes] = [drawReplicas(batch, host), drawVotes(batch, host)];
  const isLying = isMalicious(host, batch.primary);
  return {
    kind: 'plot',
    label: `Batch ${batch.sequence}`,
    main: true,
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines: [...replicas.lines, ...votes.lines],
    points: [...replicas.points, ...votes.points],
    landmarks: [
      {
        at: [0.23, 0.98],
        text: isLying ? 'The primary lies' : 'The liar was replaced',
        note: isLying ? 'what each replica is told' : 'by an honest primary',
        colour: 'ink',
      },
      {
        at: [0.76, 0.98],
        text: 'The replicas vote',
        note: `a version needs ${byzantineQuorum(host.n)} of ${host.n}`,
        colour: 'ink',
      },
      ...votes.landmarks,
    ],
  };
}
