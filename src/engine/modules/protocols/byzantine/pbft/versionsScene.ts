// Draws how PBFT survives a lying primary. From left to right: the primary, the version of one batch that it
// told each backup, a row of votes for each version, and what each backup has executed. Positions and sizes are shares
// of the picture, with y upwards. `batch.votes[agent]` lists the versions for which a replica has voted. An honest one
// votes for the first that it is told, so its vote also shows what the primary sent it.

import { HONEST, type Host } from '../../../../contract/host.ts';
import { ribbonBetween } from '../../../../contract/plotLayout.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { isMalicious } from '../shared/adversary.ts';
import { byzantineQuorum } from '../shared/quorums.ts';
import { type BatchVotes, readBatchVotes, type Version } from './batchVotes.ts';
import type { State } from './state.ts';

/** The horizontal positions of the columns of replicas, of the left edge of the votes, and of the headings. */
const X = { primary: 0.05, replica: 0.29, votes: 0.48, outcome: 0.94, leftHeading: 0.18, votesHeading: 0.6 };
const HEADING_Y = 0.98;
const REPLICA_WIDTH = 0.12;
/** The primary is alone in its column, and the backups divide their height among them. */
const PRIMARY_HEIGHT = 1;
const BACKUPS_HEIGHT = 0.84;
/** The width of a row of n votes. */
const VOTES_WIDTH = 0.35;
const VOTE_HEIGHT = 0.12;
/** The share of its space that a backup or a vote fills, which leaves a gap to the next. */
const FILL = 0.9;
const MAX_BAND_HEIGHT = 0.1;
/** How far the text of a row of votes is below the row's centre. */
const VOTE_LABEL_OFFSET = 0.9 * VOTE_HEIGHT;

/** `y` is the centre of the version's row of votes. */
const VERSIONS: Record<Version, { style: SceneStyle; y: number }> = {
  A: { style: { label: '', colour: 'cyan', glyph: 'A' }, y: 0.66 },
  B: { style: { label: '', colour: 'purple', glyph: 'B' }, y: 0.22 },
};
const VERSION_NAMES: readonly Version[] = ['A', 'B'];

const LIAR: SceneStyle = { label: '', colour: 'wrong' };
const QUORUM: SceneStyle = { label: 'Quorum', colour: 'ink' };
const HONEST_REPLICA: SceneStyle = { label: '', colour: 'grey' };
const CRASHED: SceneStyle = { label: '', colour: 'grey', pale: true, glyph: '×' };
const MISSING_VOTE: SceneStyle = { label: '', colour: 'grey', isMissing: true };

/** A text at a position in the picture. */
type Landmark = NonNullable<PlotScene['landmarks']>[number];

export function versionsScene(state: State, host: Host): PlotScene {
  const batch = withoutCrashedVotes(readBatchVotes(state, host), host);
  const replicas = drawReplicas(batch, host);
  const quorumX = findQuorumX(host);
  const quorumLines = Object.values(VERSIONS).map(
    ({ y }): PlotLine => ({
      positions: [
        [quorumX, y - VOTE_HEIGHT / 2],
        [quorumX, y + VOTE_HEIGHT],
      ],
      style: QUORUM,
      look: 'dashed',
    }),
  );
  return {
    kind: 'plot',
    label: `Batch ${batch.sequence}`,
    main: true,
    data: batch.votes.map((votes, agent) => ({
      Agent: agent,
      Role: agent === batch.primary ? 'primary' : 'backup',
      Lies: isMalicious(host, agent) ? 'yes' : 'no',
      'Voted for': votes.join(' and '),
      Executed: batch.outcomes[agent] ?? '',
    })),
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines: [...replicas.lines, ...quorumLines],
    points: [...replicas.points, ...VERSION_NAMES.flatMap((version) => drawVotes(batch, host, version))],
    landmarks: [
      ...createHeadings(batch, host),
      ...VERSION_NAMES.map((version) => labelVotes(batch, host, version)),
    ],
  };
}

/** A crashed replica cannot take part in the phases that remain, so its vote stands only for a batch that is executed. */
function withoutCrashedVotes(batch: BatchVotes, { alive }: Host): BatchVotes {
  if (batch.executed.length > 0) return batch;
  return { ...batch, votes: batch.votes.map((votes, agent) => (alive[agent] ? votes : [])) };
}

/** A version turns blue once it is agreed, and the other grey. */
function styleVersion({ executed }: BatchVotes, version: Version): (typeof VERSIONS)[Version] {
  const { style, y } = VERSIONS[version];
  if (executed.length !== 1) return { style, y };
  return { style: { ...style, colour: executed[0] === version ? 'blue' : 'grey' }, y };
}

function createHeadings({ primary }: BatchVotes, host: Host): Landmark[] {
  const aboutPrimary = isMalicious(host, primary)
    ? { text: 'The primary lies', note: 'what each replica is told' }
    : { text: 'The liar was replaced', note: 'by an honest primary' };
  const aboutVotes = {
    text: 'The replicas vote',
    note: `a version needs ${byzantineQuorum(host.n)} of ${host.n}`,
  };
  return [
    { at: [X.leftHeading, HEADING_Y], ...aboutPrimary, colour: 'ink' },
    { at: [X.votesHeading, HEADING_Y], ...aboutVotes, colour: 'ink' },
    { at: [X.outcome, HEADING_Y], text: 'Result', note: 'so far', colour: 'ink' },
  ];
}

const transpose = ([x, y]: PlotPosition): PlotPosition => [y, x];

/** A tinted band from left to right. */
const drawBand = (from: PlotPosition, to: PlotPosition, height: number, style: SceneStyle): PlotLine => ({
  positions: ribbonBetween(transpose(from), transpose(to), height).map(transpose),
  style,
  look: 'band',
});

/** What an honest backup has executed, which need not be what it was told. */
function createOutcome(batch: BatchVotes, node: PlotPoint, agent: number): PlotPoint {
  const outcome = batch.outcomes[agent];
  const disc = { ...node, at: [X.outcome, node.at[1]] } as const;
  if (node.style === CRASHED) return disc;
  if (!outcome) return { ...disc, name: `Agent ${agent} waits`, style: HONEST_REPLICA, text: 'waits' };
  const name = `Agent ${agent} executed ${outcome}`;
  if (outcome === 'nothing') return { ...disc, name, style: HONEST_REPLICA, text: 'skips' };
  const [told = outcome] = batch.votes[agent];
  return {
    ...disc,
    name,
    style: styleVersion(batch, outcome).style,
    text: told === outcome ? outcome : `${told} → ${outcome}`,
  };
}

/** The primary and the backups, with a band for each proposal, vote and execution. */
function drawReplicas(batch: BatchVotes, host: Host): { lines: PlotLine[]; points: PlotPoint[] } {
  const backups = sortBackups(batch);
  const rowHeight = BACKUPS_HEIGHT / backups.length;
  const primaryAt: PlotPosition = [X.primary, BACKUPS_HEIGHT / 2];
  const bandHeight = Math.min(MAX_BAND_HEIGHT, rowHeight / 2);
  const lines: PlotLine[] = [];
  const points = [createNode(batch, host, batch.primary, primaryAt, PRIMARY_HEIGHT)];
  for (const [row, agent] of backups.entries()) {
    const backupAt: PlotPosition = [X.replica, BACKUPS_HEIGHT - (row + 0.5) * rowHeight];
    const node = createNode(batch, host, agent, backupAt, FILL * rowHeight, batch.votes[agent].at(0));
    const isHonest = host.byzantine[agent] === HONEST;
    points.push(node);
    for (const version of batch.votes[agent]) {
      const { style, y } = styleVersion(batch, version);
      lines.push(drawBand(backupAt, [X.votes, y], bandHeight, style));
      if (isHonest) lines.push(drawBand(primaryAt, backupAt, bandHeight, style));
    }
    if (!isHonest) continue;
    const result = createOutcome(batch, node, agent);
    points.push(result);
    const outcome = batch.outcomes[agent];
    if (!outcome || outcome === 'nothing') continue;
    const { style, y } = styleVersion(batch, outcome);
    lines.push(drawBand([findQuorumX(host), y], result.at, bandHeight, style));
  }
  return { lines, points };
}

/** First those that voted only for A, and last those that voted only for B, so that no lines cross. */
function sortBackups({ primary, votes }: BatchVotes): number[] {
  const rank = (agent: number): number =>
    Number(votes[agent].includes('B')) - Number(votes[agent].includes('A'));
  return [...votes.keys()].filter((agent) => agent !== primary).sort((a, b) => rank(a) - rank(b));
}

/** An honest backup takes the look of the version that it was `told`. */
function createNode(
  batch: BatchVotes,
  host: Host,
  agent: number,
  at: PlotPosition,
  height: number,
  told?: Version,
): PlotPoint {
  const isLiar = isMalicious(host, agent);
  const name = `${isLiar ? 'Liar' : 'Agent'} ${agent}`;
  const node = { name, at, size: 'node', room: [REPLICA_WIDTH, height], agent } as const;
  if (!host.alive[agent]) return { ...node, name: `${name}, crashed`, style: CRASHED };
  if (isLiar) return { ...node, style: LIAR, text: 'liar' };
  if (!told) return { ...node, style: HONEST_REPLICA };
  return { ...node, name: `${name} was told ${told}`, style: styleVersion(batch, told).style };
}

const voteSpacing = ({ n }: Host): number => VOTES_WIDTH / n;

const findQuorumX = (host: Host): number => X.votes + byzantineQuorum(host.n) * voteSpacing(host);

const listVoters = ({ votes }: BatchVotes, version: Version): number[] =>
  [...votes.keys()].filter((agent) => votes[agent].includes(version));

/** A tile for each vote for the version, followed by an empty tile for each that it lacks for a quorum. */
function drawVotes(batch: BatchVotes, host: Host, version: Version): PlotPoint[] {
  const { style, y } = styleVersion(batch, version);
  const spacing = voteSpacing(host);
  const voters = listVoters(batch, version);
  const length = Math.max(byzantineQuorum(host.n), voters.length);
  return Array.from({ length }, (_, column): PlotPoint => {
    const at: PlotPosition = [X.votes + (column + 0.5) * spacing, y];
    const tile = { at, size: 'tile', room: [FILL * spacing, VOTE_HEIGHT] } as const;
    const agent = voters.at(column);
    if (agent === undefined) return { ...tile, name: `A vote that ${version} lacks`, style: MISSING_VOTE };
    const look = isMalicious(host, agent) ? { style: LIAR, text: 'liar' } : { style };
    return { ...tile, ...look, name: `Agent ${agent} votes for ${version}`, agent };
  });
}

/** The text below a version's row of votes. */
function labelVotes(batch: BatchVotes, host: Host, version: Version): Landmark {
  const { style, y } = styleVersion(batch, version);
  const quorum = byzantineQuorum(host.n);
  return {
    at: [X.votes + (quorum * voteSpacing(host)) / 2, y - VOTE_LABEL_OFFSET],
    ...describeOutcome(batch, version, quorum),
    colour: batch.executed.includes(version) ? style.colour : undefined,
  };
}

function describeOutcome(
  batch: BatchVotes,
  version: Version,
  quorum: number,
): Pick<Landmark, 'text' | 'note'> {
  const { executed, votes } = batch;
  const count = listVoters(batch, version).length;
  const note = `${count} of ${votes.length} votes`;
  // A view change discards the tallies of the old view, so an executed version can seem to lack a quorum.
  const areCountsIncomplete = executed.some((other) => listVoters(batch, other).length < quorum);
  if (executed.includes(version)) {
    if (executed.length > 1)
      return { text: `Some execute ${version}`, note: areCountsIncomplete ? undefined : note };
    if (areCountsIncomplete)
      return { text: `✓ ${version} was executed`, note: 'a view change hides some votes' };
    return { text: `✓ ${version} is agreed`, note };
  }
  if (count >= quorum) return { text: `${version} has a quorum`, note };
  if (executed.length === 0) return { text: `${version} waits`, note };
  if (count === 0) return { text: `No votes for ${version}` };
  return { text: `${version} is outvoted`, note: areCountsIncomplete ? undefined : note };
}
