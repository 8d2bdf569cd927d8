import { choice, integer, percentage, toggle, type ValuesOf } from '../../contract/params.ts';
import { DELAYING, EQUIVOCATING, HONEST, type Host, LYING, SILENT } from '../../contract/host.ts';
import { defineFault } from '../../contract/fault.ts';
import { agentsIn } from '../../contract/share.ts';
import { spreadScenes } from './byzantineScene.ts';
import { awaitRole, isVacant } from './schedule/roles.ts';
import {
  selectTargets,
  targetParams,
  targetRoles,
  targetsByLinks,
  warnOfNoTarget,
} from './schedule/targets.ts';

const BEHAVIOURS = { silent: SILENT, equivocating: EQUIVOCATING, delaying: DELAYING, lying: LYING };

const AWAIT_ROLE_TIMER = 0;

const params = {
  enabled: toggle({
    label: 'Enabled',
    help: 'Switching this off makes its agents honest again, including those that were compromised.',
    default: true,
    live: true,
  }),
  liars: integer({
    label: 'Byzantine agents',
    shareLabel: 'Share of Byzantine agents',
    help: 'Number of Byzantine agents f, or a share such as 10% (0.1). Byzantine agreement requires n ≥ 3f + 1.',
    default: 1,
    min: 0,
    max: 1000,
    countsAgents: 'allButOne',
  }),
  behaviour: choice({
    label: 'Behaviour',
    help: 'How Byzantine agents deviate from the protocol.',
    default: 'equivocating',
    options: [
      { value: 'silent', label: 'Silent', help: 'They receive messages but send none.' },
      {
        value: 'equivocating',
        label: 'Equivocating',
        help: 'They send conflicting values to different agents.',
      },
      { value: 'delaying', label: 'Delaying', help: 'They send their messages late.' },
      {
        value: 'lying',
        label: 'Lying',
        help: 'They send the same false value to everyone, including when they lead.',
      },
    ],
  }),
  ...targetParams,
  conspiring: toggle({
    label: 'Collusion',
    help: 'Byzantine agents all report the same wrong result instead of independent ones.',
    default: false,
  }),
  turning: percentage({
    label: 'Compromise probability',
    words: 'prompt injection, infection, contagion, worm, jailbreak',
    help: 'Probability that an agent becomes Byzantine after reading a Byzantine agent’s message, as in prompt injection.',
    default: 0,
  }),
};

type Values = ValuesOf<typeof params>;

interface State {
  /** Chosen once, so that the same agents turn whenever the fault is switched on. Only a role is looked up again. */
  targets: number[];
  /**
   * The agents that this fault has turned, with the behaviour that it gave them and their collusion before. `by` is the
   * sender of the message that compromised one.
   */
  turned: Map<number, { behaviour: number; collusion: number; by?: number }>;
}

/**
 * Makes some agents Byzantine while enabled. Optionally, an honest agent that reads a Byzantine agent's
 * message is compromised and adopts the same behaviour.
 */
export const byzantine = defineFault<typeof params, State>({
  id: 'byzantine',
  label: 'Byzantine agents',
  summary: 'Some agents deviate from the protocol by staying silent, delaying, lying or equivocating.',
  listing: {
    topic: 'agentFaults',
    tagline: 'Some agents stay silent, delay, lie or equivocate',
    shownOn: { example: 'hidden-picture' },
  },
  words: 'Byzantine fault, adversary, malicious, traitors, liars, hackers, attack, sabotage, poisoning',
  source:
    'Lamport, Shostak & Pease, The Byzantine generals problem, ACM TOPLAS 4(3), 1982; compromise by message: Lee & Tiwari, Prompt infection, arXiv:2410.07283, 2024.',
  profile: { needs: ['communication'], dropsMessages: true, readsLinks: targetsByLinks },
  params,
  timers: ['await role'],
  warnings: ({ n }, values, _scenario, modules) => warnOfNoTarget(n, values, values.liars, modules),
  /** Runs before any module starts, so that even an agent's first message is Byzantine. */
  init(host, values) {
    const state: State = { targets: chooseTargets(host, values), turned: new Map() };
    applySwitch(state, host, values);
    return state;
  },
  /** Protocols such as Raft give out their roles only after `init`. */
  begin: (state, host, values) => turnRoleHolders(state, host, values, 0),
  onTimer: (state, host, values, _agent, _timer, waitedSeconds) =>
    turnRoleHolders(state, host, values, waitedSeconds),
  changed(state, host, values) {
    turnRoleHolders(state, host, values, 0);
    applySwitch(state, host, values);
  },
  scenes: ({ turned }, host) => spreadScenes(turned, host),

  heedsMessages: ({ turning: compromiseProbability }) => compromiseProbability > 0,
  heard(state, host, values, agent, from) {
    const { byzantine, moduleRandom } = host;
    const { enabled, turning: compromiseProbability } = values;
    if (!enabled) return;
    if (
      byzantine[from] === HONEST ||
      byzantine[agent] !== HONEST ||
      !moduleRandom.flip(compromiseProbability)
    )
      return;
    turnAgent(state, host, values, agent, byzantine[from], from);
    host.note('turned', `Agent ${agent} is compromised by a message from agent ${from}.`, agent, 'bad');
  },
});

const chooseTargets = (host: Host, values: Values): number[] =>
  Array.from(selectTargets(host, values, agentsIn(host.n, values.liars)));

/** If the target is a role and nobody has turned yet, turns the agents that have it, or waits until one has. */
function turnRoleHolders(state: State, host: Host, values: Values, waitedSeconds: number): void {
  const roles = targetRoles(values);
  if (roles.length === 0 || !values.enabled || state.turned.size > 0) return;
  state.targets = chooseTargets(host, values);
  if (isVacant(host, roles)) awaitRole(host, AWAIT_ROLE_TIMER, waitedSeconds);
  else applySwitch(state, host, values);
}

function applySwitch(state: State, host: Host, values: Values): void {
  if (values.enabled) {
    for (const agent of state.targets) turnAgent(state, host, values, agent, BEHAVIOURS[values.behaviour]);
    return;
  }
  for (const [agent, { behaviour, collusion }] of state.turned) {
    // The user or another fault has changed it since.
    if (host.byzantine[agent] !== behaviour) continue;
    host.misbehave(agent, HONEST);
    if (values.conspiring) host.traits.collusion[agent] = collusion;
  }
  state.turned.clear();
}

function turnAgent(
  { turned }: State,
  host: Host,
  { conspiring }: Values,
  agent: number,
  behaviour: number,
  by?: number,
): void {
  const collusion = turned.get(agent)?.collusion ?? host.traits.collusion[agent];
  turned.set(agent, { behaviour, collusion, by });
  host.misbehave(agent, behaviour);
  if (conspiring) host.traits.collusion[agent] = 1;
}
