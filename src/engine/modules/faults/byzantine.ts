import { choice, integer, number, toggle } from '../../contract/params.ts';
import { DELAYING, EQUIVOCATING, HONEST, LYING, SILENT } from '../../contract/host.ts';
import { defineFault } from '../../contract/fault.ts';
import { selectTargets, targetParams } from './schedule/targets.ts';

const BEHAVIOURS = { silent: SILENT, equivocating: EQUIVOCATING, delaying: DELAYING, lying: LYING };

const params = {
  liars: integer({
    label: 'Byzantine agents',
    help: 'Number of Byzantine agents f. Byzantine agreement requires n ≥ 3f + 1.',
    default: 1,
    min: 0,
    max: 1000,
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
  turning: number({
    label: 'Compromise probability',
    words: 'prompt injection, infection, contagion, worm, jailbreak',
    help: 'Probability that an agent becomes Byzantine after reading a Byzantine agent’s message, as in prompt injection.',
    default: 0,
    min: 0,
    max: 1,
    percent: true,
    step: 0.01,
  }),
};

/**
 * Makes some agents Byzantine from the start. Optionally, an honest agent that reads a Byzantine agent's
 * message is compromised and adopts the same behaviour.
 */
export const byzantine = defineFault<typeof params, null>({
  id: 'byzantine',
  label: 'Byzantine agents',
  summary: 'Some agents deviate from the protocol by staying silent, delaying, lying or equivocating.',
  listing: { topic: 'agentFaults', tagline: 'Some agents stay silent, delay, lie or equivocate' },
  words: 'Byzantine fault, adversary, malicious, traitors, liars, hackers, attack, sabotage, poisoning',
  source:
    'Lamport, Shostak & Pease, The Byzantine generals problem, ACM TOPLAS 4(3), 1982; compromise by message: Lee & Tiwari, Prompt infection, arXiv:2410.07283, 2024.',
  profile: { needs: ['communication'], dropsMessages: true },
  params,
  /** Runs before any module starts, so that even an agent's first message is Byzantine. */
  init(host, values) {
    const targets = selectTargets(host, values, Math.min(values.liars, host.n));
    for (let i = 0; i < targets.length; i++) {
      host.misbehave(targets[i], BEHAVIOURS[values.behaviour]);
      if (values.conspiring) host.traits.collusion[targets[i]] = 1;
    }
    return null;
  },

  heedsMessages: ({ turning: compromiseProbability }) => compromiseProbability > 0,
  heard(_state, host, { turning: compromiseProbability, conspiring }, agent, from) {
    const { byzantine, traits, dice } = host;
    if (byzantine[from] === HONEST || byzantine[agent] !== HONEST || !dice.flip(compromiseProbability))
      return;
    host.misbehave(agent, byzantine[from]);
    if (conspiring) traits.collusion[agent] = 1;
    host.note('turned', `Agent ${agent} is compromised by a message from agent ${from}.`, agent, 'bad');
  },
});
