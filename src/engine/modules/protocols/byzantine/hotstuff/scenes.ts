// The pictures of HotStuff: the chain of the latest blocks, and a table of votes. The table shows the
// pipeline of Chained HotStuff, or the three phases of one block in Basic HotStuff.

import { HONEST, type Host } from '../../../../contract/host.ts';
import type {
  MatrixCell,
  MatrixRow,
  MatrixScene,
  RowScene,
  Scene,
  SceneStyle,
} from '../../../../contract/scene.ts';
import { agentRows } from '../../shared/agentRows.ts';
import { isMalicious } from '../shared/adversary.ts';
import { hasAgent } from '../shared/agentSet.ts';
import { byzantineQuorum } from '../shared/quorums.ts';
import { type Chain, EXECUTED, findLatestChain, SHOWN_BLOCKS, stageOf } from './latestChain.ts';
import { type Block, COMMIT_PHASE, PRE_COMMIT_PHASE, PREPARE_PHASE } from './messages.ts';
import type { Values } from './params.ts';
import { leaderOfView, standardRules } from './rules.ts';
import { certificateKey, GENESIS, type State } from './state.ts';

/** Limits the rows of voters, which are below the rows of blocks in the pipeline table. */
const SHOWN_VOTERS = 40;
const VOTING_PHASES = [PREPARE_PHASE, PRE_COMMIT_PHASE, COMMIT_PHASE];

/** Indexed by `stageOf`. */
const STAGES: readonly SceneStyle[] = [
  { label: 'Proposed', colour: 'paleBlue' },
  { label: 'Certified', colour: 'ochre' },
  { label: 'Locked', colour: 'purple' },
  { label: 'Executed', colour: 'blue' },
];
const CERTIFICATE: SceneStyle = { label: '', colour: 'green', glyph: '✓' };
const COUNTED: SceneStyle = { label: 'Counted by the leader', colour: 'green', pale: true };
const LEADER: SceneStyle = { label: 'Leader of the view', colour: 'ink', pale: true };
const SENT: SceneStyle = { label: 'Not counted yet', colour: 'grey' };
const DELAYED: SceneStyle = { label: 'Needs three views in a row', colour: 'grey' };

/** The brackets under the chain name the colours, so they need no legend entries. */
const stageStyle = (stage: number): SceneStyle => ({ ...STAGES[stage], label: '' });

/** Returns the `scenes` hook of Chained or Basic HotStuff. */
export function createScenes(chained: boolean) {
  return (state: State, host: Host, values: Values): Scene[] => {
    const chain = findLatestChain(state, host);
    const tip = chain.blocks.at(-1) ?? GENESIS;
    const table = chained ? pipelineScene(state, host, values, chain) : phasesScene(state, host, values, tip);
    return [chainScene(state, chain, chained), table];
  };
}

/** A tick if the block is certified. Basic HotStuff certifies it once in each phase, so it shows a count. */
function describeCertificates(
  { certifiedBlocks }: State,
  { view, id }: Block,
  chained: boolean,
): SceneStyle | undefined {
  const count = VOTING_PHASES.filter(
    (phase) => certifiedBlocks.get(certificateKey(view, phase)) === id,
  ).length;
  if (count === 0) return undefined;
  return chained ? CERTIFICATE : { ...CERTIFICATE, glyph: String(count) };
}

function chainScene(state: State, { replica, blocks }: Chain, chained: boolean): RowScene {
  const stages = blocks.map((block) => stageOf(replica, block));
  return {
    kind: 'row',
    label: 'Chain of blocks',
    caption: 'a certificate is a quorum of votes on a block',
    main: true,
    yields: true,
    aboveLabel: 'Certificates',
    belowLabel: 'Block',
    isLinked: true,
    items: blocks.map((block, i) => ({
      name: `Block ${block.height}`,
      above: describeCertificates(state, block, chained),
      below: { ...stageStyle(stages[i]), glyph: String(block.height) },
    })),
    spans: [...new Set(stages)].map((stage) => ({
      from: stages.indexOf(stage),
      to: stages.lastIndexOf(stage),
      ...STAGES[stage],
    })),
  };
}

/**
 * The stage to which each view's proposal takes the blocks before it, as in Figure 1 of the paper, with the
 * voters below. Column i is the view that proposed `blocks[i]`. A short chain leaves rows and columns blank.
 */
function pipelineScene(state: State, host: Host, values: Values, chain: Chain): MatrixScene {
  const paddedBlocks = Array.from({ length: SHOWN_BLOCKS }, (_, i) => chain.blocks.at(i));
  const blockRows = paddedBlocks.map((block, i) => ({
    label: block ? `Block ${block.height}` : '',
    cells: block ? listStageCells(chain, i) : [],
  }));
  const voterRows = listVoterRows(state, host, values, chain.blocks).slice(0, SHOWN_VOTERS);
  return {
    kind: 'matrix',
    label: 'Pipeline',
    caption: `the first ${byzantineQuorum(host.n)} votes of a view move every unfinished block on by a stage`,
    main: true,
    columns: paddedBlocks.map((block) => (block ? `View ${block.view}` : '')),
    rows: [...blockRows, ...voterRows],
  };
}

/** A block's row in the pipeline. It gains a stage in each column, but may have to wait for the last one. */
function listStageCells(chain: Chain, proposedIn: number): (MatrixCell | null)[] {
  const executedIn = findExecutionColumn(chain, proposedIn);
  return chain.blocks.map((_, column) => {
    if (column < proposedIn || column > executedIn) return null;
    const stage = Math.min(EXECUTED, column - proposedIn);
    if (stage === EXECUTED && column < executedIn) return { style: DELAYED, text: 'Waits' };
    return { style: stageStyle(stage), text: STAGES[stage].label };
  });
}

/**
 * A block is executed in the first column that follows three consecutive views. Infinity if it is not
 * executed.
 */
function findExecutionColumn({ replica, blocks }: Chain, proposedIn: number): number {
  if (stageOf(replica, blocks[proposedIn]) !== EXECUTED) return Infinity;
  // A block takes one column each to become certified, locked and executed.
  for (let column = proposedIn + 3; column < blocks.length; column++)
    if (standardRules.isThreeChain(blocks[column - 3], blocks[column - 2], blocks[column - 1])) return column;
  return Infinity;
}

/** Who proposed each chained block, and whose votes for it the next leader has counted. */
function listVoterRows({ replicas }: State, host: Host, values: Values, blocks: Block[]): MatrixRow[] {
  const leaderOf = (view: number): number => leaderOfView({ n: host.n, values }, view);
  // The next block carries the certificate. Until it is proposed, the votes are in the next leader's tally.
  const countedVoters = blocks.map(({ id, view }, column) => {
    const certificate = blocks.at(column + 1)?.justify;
    if (certificate?.block === id) return certificate.signers;
    return replicas[leaderOf(view + 1)].tallies.find((tally) => tally.block === id)?.signers;
  });
  const rows = agentRows(host, (agent) => {
    const isHonest = host.byzantine[agent] === HONEST;
    const cells = blocks.map(({ view }, column): MatrixCell | null => {
      const voters = countedVoters[column];
      const isCounted = voters !== undefined && hasAgent(voters, agent);
      if (agent === leaderOf(view)) return { style: LEADER, text: isCounted ? 'Led, voted' : 'Led' };
      if (isCounted) return { style: COUNTED, text: 'Voted' };
      const isLatest = column === blocks.length - 1;
      // Chained HotStuff has a single voting phase, which is stored as the prepare phase.
      const hasVoted = replicas[agent].lastVotedView[PREPARE_PHASE] === view;
      return isHonest && isLatest && hasVoted ? { style: SENT, text: 'Sent' } : null;
    });
    return { cells, note: isHonest ? '' : 'Byzantine' };
  });
  return rows.map((row, i) => ({ ...row, startsGroup: i === 0 }));
}

function describeRole(host: Host, agent: number, leader: number): string {
  const isHonest = host.byzantine[agent] === HONEST;
  if (agent === leader) return isHonest ? 'leader' : 'Byzantine leader';
  if (isMalicious(host, agent)) return 'Byzantine: votes early';
  return isHonest ? '' : 'Byzantine';
}

/** Each replica's votes for the latest block, and how many of them its leader has counted. */
function phasesScene({ replicas }: State, host: Host, values: Values, block: Block): MatrixScene {
  const { view, id, height } = block;
  // Before the first proposal, `block` is genesis, and the table is that of view 1 and block 1.
  const leader = leaderOfView({ n: host.n, values }, Math.max(1, view));
  const quorum = byzantineQuorum(host.n);
  const tallies = VOTING_PHASES.map((phase) =>
    replicas[leader].tallies.find((tally) => tally.phase === phase && tally.block === id),
  );
  const rows = agentRows(host, (agent) => {
    const { lastVotedView } = replicas[agent];
    const isHonest = host.byzantine[agent] === HONEST;
    const votes = tallies.map((tally, column): MatrixCell | null => {
      if (tally && hasAgent(tally.signers, agent)) return { style: COUNTED, text: 'Voted' };
      const isSent = isHonest && view > 0 && lastVotedView[VOTING_PHASES[column]] === view;
      return isSent ? { style: SENT, text: 'Sent' } : null;
    });
    return { cells: votes, note: describeRole(host, agent, leader) };
  });
  const certificates = tallies.map((tally): MatrixCell | null => {
    if (!tally) return null;
    return tally.count >= quorum ? { style: CERTIFICATE } : { text: `${tally.count} of ${quorum}` };
  });
  return {
    kind: 'matrix',
    label: `Votes on block ${Math.max(1, height)}`,
    caption: `the leader needs ${quorum} votes in each of three phases`,
    main: true,
    columns: ['Prepare', 'Pre-commit', 'Commit'],
    rows: [...rows, { label: 'Certificate', isSummary: true, cells: certificates }],
  };
}
