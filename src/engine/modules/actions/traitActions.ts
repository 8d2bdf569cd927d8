/** Actions with which the user changes one agent's traits during a run. A module lists those that affect it. */
import type { AgentAction } from '../../contract/action.ts';
import { HONEST, type Host } from '../../contract/host.ts';
import { number } from '../../contract/params.ts';

function meanSkill({ traits: { skill, skills } }: Host, agent: number): number {
  const total = skill.subarray(agent * skills, (agent + 1) * skills).reduce((sum, level) => sum + level, 0);
  return Math.round((100 * total) / skills) / 100;
}

export const setSkill: AgentAction = {
  id: 'set-skill',
  label: 'Set its skill',
  help: 'Sets its skill at every type of work.',
  event: 'gets skill',
  value: number({
    label: 'Its skill',
    help: 'This agent’s skill at every type of work, from now on.',
    default: 0.2,
    min: 0,
    max: 1,
    step: 0.01,
  }),
  // A job shop uses skills to say which machines an agent runs, and a benchmark's models have no skill.
  applies: (_state, _host, _values, { environment }) =>
    environment.id !== 'job-shop' && environment.id !== 'attempts',
  read: (_state, host, _values, agent) => meanSkill(host, agent),
  tag: (_state, host, _values, agent) => `skill ${meanSkill(host, agent)}`,
  apply(_state, { traits: { skill, skills } }, _values, agent, value) {
    skill.fill(Number(value), agent * skills, (agent + 1) * skills);
  },
};

const isHonest = ({ traits, byzantine }: Host, agent: number): boolean =>
  traits.honesty[agent] === 1 && byzantine[agent] === HONEST;

interface HonestyOptions<V> {
  /** What a dishonest agent does in this module, as one sentence. */
  help: string;
  applies?: AgentAction<unknown, V>['applies'];
  /** An agent that reports to nobody, such as a server. */
  except?: number;
}

/** "Make dishonest" and "Make honest". A dishonest agent joins the collusion ring, if there is one. */
export const honestyActions = <V>({
  help,
  applies,
  except,
}: HonestyOptions<V>): AgentAction<unknown, V>[] => [
  {
    id: 'make-dishonest',
    label: 'Make dishonest',
    help,
    event: 'turns dishonest',
    harmful: true,
    applies,
    isAvailable: (_state, { traits, byzantine }, _values, agent) =>
      agent !== except && traits.honesty[agent] > 0 && byzantine[agent] === HONEST,
    tag: (_state, host, _values, agent) => (isHonest(host, agent) ? undefined : 'dishonest'),
    apply(_state, { traits }, _values, agent) {
      traits.honesty[agent] = 0;
      traits.collusion[agent] = traits.collusion.includes(1) ? 1 : 0;
    },
  },
  {
    id: 'make-honest',
    label: 'Make honest',
    help: 'From now on it reports truthfully.',
    event: 'turns honest',
    applies,
    isAvailable: (_state, host, _values, agent) => !isHonest(host, agent),
    tag: (_state, host, _values, agent) => (isHonest(host, agent) ? 'honest' : undefined),
    apply(_state, host, _values, agent) {
      host.traits.honesty[agent] = 1;
      host.traits.collusion[agent] = 0;
      if (host.byzantine[agent] !== HONEST) host.misbehave(agent, HONEST);
    },
  },
];

interface SelfishnessOptions<S> {
  selfishHelp: string;
  cooperativeHelp: string;
  applies?: AgentAction<S>['applies'];
  /** From 0 (cooperative) to 1 (selfish). */
  read(host: Host, agent: number): number;
  write(state: S, host: Host, agent: number, selfishness: number): void;
}

/** "Make selfish" and "Make cooperative". */
export function selfishnessActions<S>(options: SelfishnessOptions<S>): AgentAction<S>[] {
  const { applies, read, write } = options;
  const create = (word: string, help: string, selfishness: number): AgentAction<S> => ({
    id: `make-${word}`,
    label: `Make ${word}`,
    help,
    event: `turns ${word}`,
    applies,
    isAvailable: (_state, host, _values, agent) => read(host, agent) !== selfishness,
    tag: (_state, host, _values, agent) => (read(host, agent) === selfishness ? word : undefined),
    apply: (state, host, _values, agent) => write(state, host, agent, selfishness),
  });
  return [create('selfish', options.selfishHelp, 1), create('cooperative', options.cooperativeHelp, 0)];
}
