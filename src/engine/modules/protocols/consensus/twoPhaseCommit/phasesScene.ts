// Draws one transaction from left to right: the participants' votes meet at the coordinator, and its decision fans out
// to the same participants. A message that a crashed agent never sent is a dashed arrow.

import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { COORDINATOR, nameAgent, type State } from './state.ts';

const MAX_AGENTS = 25;
/** With more agents, the arrows are thin. */
const MAX_BOLD_AGENTS = 8;

/** As shares of the picture. The votes end at `inbox`, spread over INBOX_SHARE of the rows' height. */
const X = {
  voter: 0.07,
  votes: 0.2,
  inbox: 0.41,
  coordinator: 0.5,
  decision: 0.75,
  tip: 0.86,
  outcome: 0.93,
};
const Y = { labels: 0.97, rows: 0.9, coordinator: 0.45, name: 0.2 };
const INBOX_SHARE = 0.3;
/** A decision points at the centre of its disc, and stops this share of the way before it. */
const TIP_SHARE = (X.outcome - X.tip) / (X.outcome - (1 - X.inbox));
const DISC_WIDTH = 0.12;
const COORDINATOR_ROOM = [0.16, 0.32] as const;

const IDLE: SceneStyle = { label: '', colour: 'grey', pale: true };
const DECIDER: SceneStyle = { label: '', colour: 'ink' };
const YES: SceneStyle = { label: '', colour: 'blue' };
const NO: SceneStyle = { label: '', colour: 'purple' };
const MISSING: SceneStyle = { label: '', colour: 'wrong' };
const BLOCKED: SceneStyle = { label: 'Participant is blocked', colour: 'wrong' };
const FREE: SceneStyle = { label: 'Participant can go on', colour: 'green' };
const DECISION: SceneStyle = { label: '', colour: FREE.colour };

const LOOKS = {
  crashed: { style: IDLE, icon: 'cross' },
  blocked: { style: BLOCKED, icon: 'lock' },
  free: { style: FREE, text: 'free' },
  waiting: { style: IDLE },
  running: { style: DECIDER },
  'voted yes': { style: YES, text: 'yes' },
  'voted no': { style: NO, text: 'no' },
  'no vote': { style: IDLE },
} satisfies Record<string, Partial<PlotPoint>>;
type Status = keyof typeof LOOKS;

interface Row {
  agent: number;
  y: number;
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
    y: Y.rows * (1 - (agent - 0.5) / (host.n - 1)),
    vote: readVote(state, host, agent, transaction),
    outcome: readOutcome(state, host, agent, transaction),
  };
}

function createDisc({ n }: Host, agent: number, status: Status, x: number, y: number): PlotPoint {
  const room = agent === COORDINATOR ? COORDINATOR_ROOM : ([DISC_WIDTH, (0.88 * Y.rows) / (n - 1)] as const);
  return { name: `${nameAgent(agent)}: ${status}`, at: [x, y], ...LOOKS[status], size: 'node', room, agent };
}

function drawArrows({ n }: Host, { y, vote, outcome }: Row, isDecided: boolean): PlotLine[] {
  const sent = { isArrow: true, look: n > MAX_BOLD_AGENTS ? 'thin' : 'thick' } as const;
  const missing = { isArrow: true, look: 'dashed', style: MISSING } as const;
  const hubY = Y.coordinator + INBOX_SHARE * (y - Y.coordinator);
  const inwards = [
    [X.voter, y],
    [X.inbox, hubY],
  ] as const;
  const outwards = [
    [1 - X.inbox, hubY],
    [X.tip, y + TIP_SHARE * (hubY - y)],
  ] as const;
  const lines: PlotLine[] = [];
  if (vote === 'voted yes') lines.push({ ...sent, positions: inwards, style: YES });
  if (vote === 'voted no') lines.push({ ...sent, positions: inwards, style: NO });
  if (vote === 'crashed') lines.push({ ...missing, positions: inwards });
  if (outcome === 'blocked' && !isDecided) lines.push({ ...missing, positions: outwards });
  // A participant that votes no is free without a decision.
  if (outcome === 'free' && vote === 'voted yes')
    lines.push({ ...sent, positions: outwards, style: DECISION });
  return lines;
}

function describeDecision({ participants, outcomes }: State, rows: Row[], transaction: number) {
  if (participants[COORDINATOR].finished.has(transaction))
    return { text: `decision: ${outcomes.get(transaction)}`, colour: DECISION.colour };
  return rows.some(({ outcome }) => outcome === 'blocked')
    ? { text: 'no decision arrives', colour: MISSING.colour }
    : { text: 'undecided' };
}

export function phasesScenes(state: State, host: Host): PlotScene[] {
  const { n, alive } = host;
  if (n < 2 || n > MAX_AGENTS) return [];
  const transaction = chooseTransaction(state, host);
  const rows = Array.from({ length: n - 1 }, (_, row) => readRow(state, host, row + 1, transaction));
  const votes = rows.filter(({ vote }) => vote === 'voted yes').length;
  const isDecided = state.participants[COORDINATOR].finished.has(transaction);
  const ownStatus = readVote(state, host, COORDINATOR, transaction) === 'voted no' ? 'voted no' : 'running';
  const voters = rows.map(({ agent, vote, y }) => createDisc(host, agent, vote, X.voter, y));
  const outcomes = rows.map(({ agent, outcome, y }) => createDisc(host, agent, outcome, X.outcome, y));
  return [
    {
      kind: 'plot',
      label: 'Votes and decision',
      isLabelled: true,
      showsFigure: true,
      showsMessages: true,
      x: { range: [0, 1] },
      y: { range: [0, 1] },
      lines: rows.flatMap((row) => drawArrows(host, row, isDecided)),
      points: [
        createDisc(
          host,
          COORDINATOR,
          alive[COORDINATOR] ? ownStatus : 'crashed',
          X.coordinator,
          Y.coordinator,
        ),
        // Messages use an agent's first disc.
        ...(isDecided ? [...outcomes, ...voters] : [...voters, ...outcomes]),
      ],
      landmarks: [
        { at: [X.votes, Y.labels], text: `${votes} of ${n - 1} vote yes`, colour: YES.colour, isLarge: true },
        { at: [X.coordinator, Y.name], text: nameAgent(COORDINATOR), isLarge: true },
        { at: [X.decision, Y.labels], ...describeDecision(state, rows, transaction), isLarge: true },
      ],
    },
  ];
}
