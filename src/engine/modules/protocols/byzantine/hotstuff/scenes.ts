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
import { historyAt } from '../../shared/replicatedLog/history.ts';
import { isMalicious } from '../shared/adversary.ts';
import { hasAgent } from '../shared/agentSet.ts';
import { byzantineQuorum } from '../shared/quorums.ts';
import { type Block, COMMIT_PHASE, PRE_COMMIT_PHASE, PREPARE_PHASE } from './messages.ts';
import type { Values } from './params.ts';
import { leaderOfView, standardRules } from './rules.ts';
import { certificateKey, GENESIS, type Replica, type State } from './state.ts';

const SHOWN_BLOCKS = 6;
/** Limits the rows of voters, which are below the rows of blocks in the pipeline table. */
const SHOWN_VOTERS = 40;
const VOTING_PHASES = [PREPARE_PHASE, PRE_COMMIT_PHASE, COMMIT_PHASE];

/** The stages that a block passes through. */
const STAGES: readonly SceneStyle[] = [
  { label: 'Proposed', colour: 'paleBlue' },
  { label: 'Certified', colour: 'ochre' },
  { label: 'Locked', colour: 'purple' },
  { label: 'Executed', colour: 'blue' },
];
const EXECUTED = 3;
const CERTIFICATE: SceneStyle = { label: '', colour: 'green', glyph: '✓' };
const COUNTED: SceneStyle = { label: 'Counted by the leader', colour: 'green', pale: true };
const LEADER: SceneStyle = { label: 'Leader of the view', colour: 'ink', pale: true };
const SENT: SceneStyle = { label: 'Not counted yet', colour: 'grey' };
const DELAYED: SceneStyle = { label: 'Needs three views in a row', colour: 'grey' };

/** The brackets under the chain name the colours, so they need no legend entries. */
const stageStyle = (stage: number): SceneStyle => ({ ...STAGES[stage], label: '' });

/** The end of the branch with the latest proposal, oldest first, and the honest replica that knows most of it. */
interface Chain {
  replica: Replica;
  blocks: Block[];
}

function findChain({ replicas, history }: State, { byzantine }: Host): Chain {
  let [replica, tip] = [replicas[0], GENESIS];
  for (const [agent, other] of replicas.entries()) {
    if (byzantine[agent] !== HONEST) continue;
    for (const block of other.blocks.values()) {
      // The later view wins, and then the later stage.
      const lead = block.view - tip.view || stageOf(other, block) - stageOf(replica, tip);
      if (lead > 0) [replica, tip] = [other, block];
    }
  }
  const blocks: Block[] = [];
  let block: Block | undefined = tip;
  while (block && block.height > 0 && blocks.length < SHOWN_BLOCKS) {
    blocks.unshift(block);
    // Executed blocks are pruned from the replica's tree.
    const executed: Block | undefined = historyAt(history, block.height - 2)?.block;
    block = executed?.id === block.parent ? executed : replica.blocks.get(block.parent);
  }
  return { replica, blocks };
}

/** An index into STAGES, for a block on the replica's latest branch. */
function stageOf({ lastExecuted, lockedQC, highQC }: Replica, { height, view }: Block): number {
  if (height <= lastExecuted.height) return EXECUTED;
  if (view <= lockedQC.view) return 2;
  return view <= highQC.view ? 1 : 0;
}

function describeCertificates(
  { certifiedBlocks }: State,
  { view, id }: Block,
  chained: boolean,
): SceneStyle | undefined {
  const { length } = VOTING_PHASES.filter((phase) => certifiedBlocks.get(certificateKey(view, phase)) === id);
  if (length === 0) return undefined;
  return chained ? CERTIFICATE : { ...CERTIFICATE, glyph: String(length) };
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

/** Who proposed each chained block, and whose votes for it the next leader has counted. */
function voterRows({ replicas }: State, host: Host, values: Values, blocks: Block[]): MatrixRow[] {
  const leaderOf = (view: number): number => leaderOfView({ n: host.n, values }, view);
  const voters = blocks.map(({ id, view }, i) => {
    const certificate = blocks.at(i + 1)?.justify;
    if (certificate?.block === id) return certificate.signers;
    return replicas[leaderOf(view + 1)].tallies.find((tally) => tally.block === id)?.signers;
  });
  return agentRows(host, (agent) => {
    const isHonest = host.byzantine[agent] === HONEST;
    const cells = blocks.map(({ view }, i): MatrixCell | null => {
      const signers = voters[i];
      const isCounted = signers !== undefined && hasAgent(signers, agent);
      if (agent === leaderOf(view)) return { style: LEADER, text: isCounted ? 'Led, voted' : 'Led' };
      if (isCounted) return { style: COUNTED, text: 'Voted' };
      const isSent = i === blocks.length - 1 && replicas[agent].lastVotedView[PREPARE_PHASE] === view;
      return isHonest && isSent ? { style: SENT, text: 'Sent' } : null;
    });
    return { cells, note: isHonest ? '' : 'Byzantine' };
  }).map((row, i) => ({ ...row, startsGroup: i === 0 }));
}

/** The stage to which each view's proposal takes the blocks before it, as in Figure 1 of the paper. */
function pipelineScene(state: State, host: Host, values: Values, { replica, blocks }: Chain): MatrixScene {
  const columns = Array.from({ length: SHOWN_BLOCKS }, (_, i) => blocks.at(i));
  const endsThreeChain = (i: number): boolean =>
    standardRules.isThreeChain(blocks[i - 3], blocks[i - 2], blocks[i - 1]);
  // Column i is the view that proposed blocks[i], so a block's own column is `first`.
  const listCells = (block: Block, first: number): (MatrixCell | null)[] => {
    const isExecuted = stageOf(replica, block) === EXECUTED;
    const decidedAt = blocks.findIndex((_, i) => isExecuted && i >= first + EXECUTED && endsThreeChain(i));
    return blocks.map((_, i) => {
      if (i < first || (decidedAt >= 0 && i > decidedAt)) return null;
      if (i >= first + EXECUTED && i !== decidedAt) return { style: DELAYED, text: 'Waits' };
      const stage = Math.min(EXECUTED, i - first);
      return { style: stageStyle(stage), text: STAGES[stage].label };
    });
  };
  const blockRows = columns.map((block, i) => ({
    label: block ? `Block ${block.height}` : '',
    cells: block ? listCells(block, i) : [],
  }));
  return {
    kind: 'matrix',
    label: 'Pipeline',
    caption: `the first ${byzantineQuorum(host.n)} votes of a view move every unfinished block on by a stage`,
    main: true,
    columns: columns.map((block) => (block ? `View ${block.view}` : '')),
    rows: [...blockRows, ...voterRows(state, host, values, blocks).slice(0, SHOWN_VOTERS)],
  };
}

/** Each replica's votes for the latest block, and how many of them its leader has counted. */
function phasesScene({ replicas }: State, host: Host, values: Values, block: Block): MatrixScene {
  const { view, id, height } = block;
  const leader = leaderOfView({ n: host.n, values }, Math.max(1, view));
  const quorum = byzantineQuorum(host.n);
  const tallies = VOTING_PHASES.map((phase) =>
    replicas[leader].tallies.find((tally) => tally.phase === phase && tally.block === id),
  );
  const rows = agentRows(host, (agent) => {
    const { lastVotedView } = replicas[agent];
    const isHonest = host.byzantine[agent] === HONEST;
    const votes = tallies.map((tally, stage): MatrixCell | null => {
      if (tally && hasAgent(tally.signers, agent)) return { style: COUNTED, text: 'Voted' };
      const isSent = isHonest && view > 0 && lastVotedView[VOTING_PHASES[stage]] === view;
      return isSent ? { style: SENT, text: 'Sent' } : null;
    });
    const roles = [isHonest ? '' : 'Byzantine', agent === leader ? 'leader' : ''];
    const isEager = agent !== leader && isMalicious(host, agent);
    return { cells: votes, note: isEager ? 'Byzantine: votes early' : roles.filter(Boolean).join(' ') };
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

export const createScenes =
  (chained: boolean) =>
  (state: State, host: Host, values: Values): Scene[] => {
    const chain = findChain(state, host);
    const tip = chain.blocks.at(-1) ?? GENESIS;
    return [
      chainScene(state, chain, chained),
      chained ? pipelineScene(state, host, values, chain) : phasesScene(state, host, values, tip),
    ];
  };
