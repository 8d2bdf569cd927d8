import { perAgent } from '../../../../contract/channel.ts';
import { defineEnvironment } from '../../../../contract/environment.ts';
import { MISSING_NOTE } from '../../../../contract/flowPicture.ts';
import { degree } from '../../../../contract/graph.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { isLiar } from '../../../../contract/liars.ts';
import { type FinishedTask, insideHooks, TASK } from './inside.ts';
import { metrics } from './metrics.ts';
import { NOTE_STYLES } from './noteStyles.ts';
import { params, type Values } from './params.ts';
import { scaling } from './scaling.ts';
import { notebooksScene, notesScene } from './scenes.ts';
import { countGrades, type Note, type NotebookState } from './state.ts';

const [TASK_TIMER, CHECK_TIMER] = [0, 1];
const NOTE_BYTES = 1000;
/** A note stops spreading once each agent has written about this many later ones. */
const SLOTS_PER_AGENT = 16;

const RULES = {
  tryUnaided: {
    when: 'You have no note on this kind of task',
    action: 'Try unaided. If you succeed, write a note.',
  },
  follow: { when: 'You have a note on it', action: 'Follow the note. You succeed only if it is right.' },
  rewrite: {
    when: 'You have followed a note',
    action: 'Write it anew, which may spoil or mend it.',
    onlyIf: { key: 'rewrites', is: [true] },
  },
  check: {
    when: 'You have written a note',
    action: 'Have it checked, and add it only if it passes.',
    onlyIf: { key: 'checks', is: [true] },
  },
  keep: { when: 'A note arrives', action: 'Keep it, unless you have a newer one on that kind of task.' },
};

/**
 * Simulated LLM agents that write the lessons of their tasks into a notebook. Each agent holds its own copy, and the
 * protocol carries new notes to the others. Without links, the notes are private.
 */
export const notebook = defineEnvironment<typeof params, NotebookState>({
  id: 'notebook',
  label: 'Shared notebook',
  summary:
    'Simulated LLM agents write the lessons of their tasks into a notebook, and follow its notes, right or wrong.',
  words: 'agent memory, shared memory, notes, skills, playbook',
  source:
    'Our own model, after Xiong et al., arXiv:2505.16067 (agents follow their memories), and Zhang et al., arXiv:2605.12978 (rewriting degrades memories).',
  profile: {
    ignoresSkill: true,
    sharesThroughProtocol: true,
    isFalsifiable: true,
    hasTimedWork: true,
    hasOwnPicture: true,
    maxAgents: 128,
  },
  demo: {
    topic: 'workloads',
    tagline: 'LLM agents share lessons, including wrong ones',
    values: { rewrites: true },
    scenario: { agents: 16, network: { id: 'constant', meanSeconds: 0.98 }, protocol: { id: 'broadcast' } },
    view: {
      main: 'environment',
      charts: ['environment.next', 'environment.wrong'],
      controls: ['environment.mends', 'agents', 'environment.rewrites', 'environment.checks'],
      pace: 1.5,
      duration: 60,
    },
  },
  params,
  timers: ['task', 'check'],
  physicalTimers: ['task', 'check'],
  slots: (_values, n) => SLOTS_PER_AGENT * n,
  channels: [
    {
      id: 'notes',
      label: 'Notes held',
      read: ({ notebooks }, host, { kinds }) =>
        perAgent(host, (agent) => kinds - countGrades(notebooks[agent])[MISSING_NOTE]),
    },
  ],
  glyphs: [
    {
      kind: 'pie',
      label: 'Notebook',
      colours: NOTE_STYLES.map(({ colour, pale }) => (pale ? 'paleGrey' : colour)),
      parts: () => NOTE_STYLES.map(({ label }) => label),
      read: ({ notebooks }, _host, _values, agent) => countGrades(notebooks[agent]),
    },
  ],
  metrics,
  rules: RULES,
  scenes: (state, host, values) => [notebooksScene(state, host, values), notesScene(state, host)],
  scaling,
  ...insideHooks,
  paceSeconds: ({ taskSeconds }) => 1.5 * taskSeconds,

  init: ({ n }, { kinds }) => ({
    notebooks: Array.from({ length: n }, () => new Array<null>(kinds).fill(null)),
    drafts: new Array<null>(n).fill(null),
    finished: new Int32Array(n),
    tasks: 0,
    solved: 0,
    guided: 0,
    misled: 0,
    checkCost: 0,
  }),

  start: startTask,

  onTimer(state, host, values, agent, timer) {
    if (timer === TASK_TIMER) finishTask(state, host, values, agent);
    else finishCheck(state, host, values, agent);
  },

  learned(state, host, _values, agent, slot, from) {
    const note = host.items.bodies[slot] as Note | null;
    if (from === NO_AGENT || !note || !keepIfNewer(state, agent, note)) return;
    host.log?.followed(agent, RULES.keep);
    host.log?.kept(agent, TASK, from, note);
  },

  restart(state, host, values, agent, wiped) {
    if (wiped) state.notebooks[agent].fill(null);
    state.drafts[agent] = null;
    startTask(state, host, values, agent);
  },

  verdict({ finished, solved, tasks }, { n, alive, down }, values) {
    // The first test spares a pass over the agents after every message.
    const isBusy = tasks < (n - down) * values.tasks || down === n;
    if (isBusy || finished.some((count, agent) => alive[agent] && count < values.tasks)) return null;
    return { state: 'done', text: `The agents solved ${solved} of ${tasks} tasks.` };
  },
  // Only the end of a task can end the run.
  awaitedAgent: () => NO_AGENT,
});

function startTask({ finished }: NotebookState, host: Host, values: Values, agent: number): void {
  if (finished[agent] < values.tasks)
    host.after(agent, TASK_TIMER, values.taskSeconds / host.traits.speed[agent]);
}

function finishTask(state: NotebookState, host: Host, values: Values, agent: number): void {
  const chance = host.chance.at(agent);
  const kind = chance.below(values.kinds);
  const followed = state.notebooks[agent][kind];
  const isSolved = followed ? !followed.isWrong : chance.flip(values.unaided);
  host.log?.followed(agent, followed ? RULES.follow : RULES.tryUnaided);
  state.finished[agent] += 1;
  state.tasks += 1;
  if (isSolved) state.solved += 1;
  if (followed) state.guided += 1;
  if (followed?.isWrong) state.misled += 1;

  const writes = followed ? values.rewrites : isSolved;
  const written = writes ? writeNote(host, values, agent, kind, followed) : null;
  host.log?.decided(agent, TASK, { kind, followed, isSolved, written } satisfies FinishedTask);
  if (written && values.checks) return startCheck(state, host, values, agent, written);
  if (written) addNote(state, host, agent, written);
  startTask(state, host, values, agent);
}

/** A first note, or a rewrite of the note that the agent has `followed`. */
function writeNote(host: Host, values: Values, agent: number, kind: number, followed: Note | null): Note {
  if (followed) host.log?.followed(agent, RULES.rewrite);
  const chance = host.chance.at(agent);
  const wrongRewrite = followed?.isWrong ? 1 - values.mends : values.spoils;
  return Object.freeze({
    kind,
    isWrong: chance.flip(followed ? wrongRewrite : values.wrongFirst) || isLiar(host, agent),
    rewrites: followed ? followed.rewrites + 1 : 0,
    writtenAt: host.now,
    rank: chance.uniform(),
  });
}

function startCheck(state: NotebookState, host: Host, values: Values, agent: number, note: Note): void {
  host.log?.followed(agent, RULES.check);
  state.drafts[agent] = note;
  state.checkCost += values.checkCost;
  host.after(agent, CHECK_TIMER, (values.checkCost * values.taskSeconds) / host.traits.speed[agent]);
}

function finishCheck(state: NotebookState, host: Host, values: Values, agent: number): void {
  const note = state.drafts[agent];
  state.drafts[agent] = null;
  const isRejected = host.chance.at(agent).flip(note?.isWrong ? values.catches : values.falseAlarms);
  if (note && !isRejected) addNote(state, host, agent, note);
  startTask(state, host, values, agent);
}

function addNote(state: NotebookState, host: Host, agent: number, note: Note): void {
  keepIfNewer(state, agent, note);
  if (degree(host.graph, agent) > 0) host.share(agent, host.items.create(agent, note, NOTE_BYTES));
}

function keepIfNewer({ notebooks }: NotebookState, agent: number, note: Note): boolean {
  const held = notebooks[agent][note.kind];
  const isNewer = !held || (note.writtenAt - held.writtenAt || note.rank - held.rank) > 0;
  if (isNewer) notebooks[agent][note.kind] = note;
  return isNewer;
}
