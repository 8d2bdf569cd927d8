/** Which agents are compromised, and by whose message. */
import { HONEST, type Host } from '../../contract/host.ts';
import type { GraphScene, SceneStyle } from '../../contract/scene.ts';

/** A larger ring could not be read. */
const MAX_AGENTS = 64;
const RING = 1;

const COMPROMISED: SceneStyle = { label: 'Compromised', colour: 'wrong' };
const HEALTHY: SceneStyle = { label: 'Honest', colour: 'blue' };
const INFECTION: SceneStyle = { label: 'Passed it on', colour: 'wrong' };

/** `turned` has, by agent, the sender of the message that compromised it, if one did. */
export function spreadScenes(turned: ReadonlyMap<number, { by?: number }>, host: Host): GraphScene[] {
  if (host.n > MAX_AGENTS) return [];
  const styles = Array.from(host.byzantine, (behaviour) => (behaviour === HONEST ? HEALTHY : COMPROMISED));
  const count = styles.filter((style) => style === COMPROMISED).length;
  return [
    {
      kind: 'graph',
      label: 'Compromised agents',
      minor: true,
      isLabelled: true,
      showsMessages: true,
      layout: 'ring',
      groups: [
        { name: 'Count', text: `${count} of ${host.n}`, note: 'compromised', colour: 'wrong' },
        { name: 'Agents' },
      ],
      nodes: styles.map((style, agent) => ({
        id: agent,
        agent,
        group: RING,
        name: `Agent ${agent}`,
        text: String(agent),
        state: style.label.toLowerCase(),
        style,
      })),
      links: [...turned].flatMap(([to, { by }]) =>
        by === undefined ? [] : { from: by, to, style: INFECTION, isArrow: true },
      ),
    },
  ];
}
