// One transaction from left to right: the participants' votes meet at the coordinator, and its decision fans out
// to the same participants. A message that a crashed agent never sent is a dashed arrow. A bar beside each participant
// is its wait for the decision.

import { formatQuantity } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import type { GraphLink, GraphNode, GraphScene, SceneStyle } from '../../../../contract/scene.ts';
import type { Values } from './params.ts';
import { COORDINATOR, nameAgent, type State } from './state.ts';

const MAX_AGENTS = 25;
/** With more agents, the arrows are thin. */
const MAX_BOLD_AGENTS = 8;
/** A full bar lasts at least this many timeouts. */
const MIN_BAR_TIMEOUTS = 4;
const [VOTES, HUB, OUTCOMES] = [0, 1, 2];

const IDLE: SceneStyle = { label: '', colour: 'grey', pale: true };
const DECIDER: SceneStyle = { label: '', colour: 'ink' };
const YES: SceneStyle = { label: '', colour: 'blue' };
const NO: SceneStyle = { label: '', colour: 'purple' };
const MISSING: SceneStyle = { label: '', colour: 'wrong' };
const BLOCKED: SceneStyle = { label: 'Participant is blocked', colour: 'wrong' };
const FREE: SceneStyle = { label: 'Participant can go on', colour: 'green' };
const DECISION: SceneStyle = { label: '', colour: FREE.colour };
const WAIT: SceneStyle = { label: 'Time in doubt', colour: 'ochre' };

const LOOKS = {
  crashed: { style: IDLE, icon: 'cross' },
  blocked: { style: BLOCKED, icon: 'lock' },
  free: { style: FREE, text: 'free' },
  waiting: { style: IDLE },
  running: { style: DECIDER },
  'voted yes': { style: YES, text: 'yes' },
  'voted no': { style: NO, text: 'no' },
  'no vote': { style: IDLE },
} satisfies Record<string, Partial<GraphNode>>;
type Status = keyof typeof LOOKS;

interface Row {
  agent: number;
  vote: Status;
  outcome: Status;
}

/** The oldest transaction for which a running participant waits, or else the latest. */
function chooseTransaction({ participants, nextTransaction }: State, { alive }: Host): number {
  let oldest = nextTransaction - 1;
  for (const [agent, { prepared }] of participants.entries())
    if (alive[agent]) for (const transaction of prepared.keys()) oldest = Math.min(oldest, transaction);
  return oldest;
}

function readOutcome({ participants }: State, { alive }: Host, agent: number, transaction: number): Status {
  const { prepared, finished } = participants[agent];
  if (!alive[agent]) return 'crashed';
  if (!alive[COORDINATOR] && prepared.size > 0) return 'blocked';
  return finished.has(transaction) ? 'free' : 'waiting';
}

function readVote(state: State, { alive }: Host, agent: number, transaction: number): Status {
  if (state.commitVotes.get(transaction)?.has(agent)) return 'voted yes';
  if (state.abortVotes.get(transaction)?.has(agent)) return 'voted no';
  return alive[agent] ? 'no vote' : 'crashed';
}

function readRow(state: State, host: Host, agent: number, transaction: number): Row {
  return {
    agent,
    vote: readVote(state, host, agent, transaction),
    outcome: readOutcome(state, host, agent, transaction),
  };
}

/** Compared runs share the clock, and no wait is longer than the run, so their bars have one scale. */
function measureWait(
  state: State,
  { now }: Host,
  values: Values,
  { agent, vote, outcome }: Row,
  transaction: number,
): GraphNode['bar'] {
  const { preparedAt, latestDoubt } = state.participants[agent];
  const since = preparedAt.get(transaction);
  const ended = vote === 'voted yes' && outcome === 'free' ? latestDoubt : 0;
  const seconds = since === undefined ? ended : now - since;
  const share = seconds / Math.max(now, MIN_BAR_TIMEOUTS * values.timeoutSeconds);
  return { share, text: seconds > 0 ? formatQuantity(seconds, 's', 2) : '', style: WAIT };
}

const idOf = (group: number, agent: number): number => group * MAX_AGENTS + agent;

function createNode(group: number, agent: number, state: Status): GraphNode {
  return { id: idOf(group, agent), group, name: nameAgent(agent), state, agent, ...LOOKS[state] };
}

function listMessages({ n }: Host, { agent, vote, outcome }: Row, isDecided: boolean): GraphLink[] {
  const sent = { isArrow: true, look: n > MAX_BOLD_AGENTS ? 'thin' : 'thick' } as const;
  const missing = { isArrow: true, look: 'dashed', style: MISSING } as const;
  const inwards = { from: idOf(VOTES, agent), to: idOf(HUB, COORDINATOR) };
  const outwards = { from: inwards.to, to: idOf(OUTCOMES, agent) };
  const links: GraphLink[] = [];
  if (vote === 'voted yes') links.push({ ...sent, ...inwards, style: YES });
  if (vote === 'voted no') links.push({ ...sent, ...inwards, style: NO });
  if (vote === 'crashed') links.push({ ...missing, ...inwards });
  if (outcome === 'blocked' && !isDecided) links.push({ ...missing, ...outwards });
  // A participant that votes no is free without a decision.
  if (outcome === 'free' && vote === 'voted yes') links.push({ ...sent, ...outwards, style: DECISION });
  return links;
}

function describeDecision({ participants, outcomes }: State, rows: Row[], transaction: number) {
  if (participants[COORDINATOR].finished.has(transaction))
    return { text: `decision: ${outcomes.get(transaction)}`, colour: DECISION.colour };
  if (rows.some(({ outcome }) => outcome === 'blocked'))
    return { text: 'no decision arrives', colour: MISSING.colour };
  // A later transaction would otherwise look like the first one outlasting the timeout.
  return { text: transaction > 0 ? 'undecided (new transaction)' : 'undecided' };
}

export function phasesScenes(state: State, host: Host, values: Values): GraphScene[] {
  const { n, alive } = host;
  if (n < 2 || n > MAX_AGENTS) return [];
  const transaction = chooseTransaction(state, host);
  const rows = Array.from({ length: n - 1 }, (_, row) => readRow(state, host, row + 1, transaction));
  const votes = rows.filter(({ vote }) => vote === 'voted yes').length;
  const isDecided = state.participants[COORDINATOR].finished.has(transaction);
  const ownStatus = readVote(state, host, COORDINATOR, transaction) === 'voted no' ? 'voted no' : 'running';
  const voters = rows.map(({ agent, vote }) => createNode(VOTES, agent, vote));
  const outcomes = rows.map((row) => ({
    ...createNode(OUTCOMES, row.agent, row.outcome),
    bar: measureWait(state, host, values, row, transaction),
  }));
  return [
    {
      kind: 'graph',
      label: 'Votes and decision',
      isLabelled: true,
      showsFigure: true,
      showsMessages: true,
      layout: 'columns',
      groups: [
        { name: 'Votes', text: `${votes} of ${n - 1} vote yes`, colour: YES.colour },
        { name: 'Coordinator', text: nameAgent(COORDINATOR) },
        { name: 'Outcomes', ...describeDecision(state, rows, transaction) },
      ],
      nodes: [
        { ...createNode(HUB, COORDINATOR, alive[COORDINATOR] ? ownStatus : 'crashed'), size: 'large' },
        // Messages use an agent's first disc.
        ...(isDecided ? [...outcomes, ...voters] : [...voters, ...outcomes]),
      ],
      links: rows.flatMap((row) => listMessages(host, row, isDecided)),
    },
  ];
}
