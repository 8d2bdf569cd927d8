import { type Contest, wordChange, wordVerdict } from './contest.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { count } from './resultPhrases.ts';

const CONNECTED = 'faults.0.connected';
const NEW_LINKS = 'remedies.0.joined';
const ATTACKED = 'faults.0.many';
const HOPS = 'remedies.0.searchHops';
const LINKS = 'topology.links';
/** From this percentage of connected survivors on, a network is said to hold together. */
const WHOLE = 90;

const contest: Contest = {
  sides: [{ name: 'self-healing' }, { name: 'no healing' }],
  onAxis: (attacked) => `With ${attacked < 1 ? `${Math.round(100 * attacked)}%` : attacked} attacked`,
  onAssumption: (hops) => `With a search of ${hops === 1 ? 'only ' : ''}${count(hops, 'hop')}`,
};

function wordVerdictOnHealing(finding: Finding): Wording {
  const {
    designs: [healing, none],
    winner,
    hasOtherSettings,
  } = finding;
  if (hasOtherSettings) return wordVerdict(finding, contest);
  if (!winner && none.now.mean >= WHOLE)
    return say`The network holds together even with ${named(none, 'no healing')}, because enough links bypass the hubs.`;
  if (!winner && healing.setting(HOPS) === 1)
    return say`${named(healing)} cannot help, because survivors cannot search beyond a crashed neighbour.`;
  if (winner !== healing || !(healing.now.metric(NEW_LINKS) > 0)) return wordVerdict(finding, contest);
  return healing.now.mean >= WHOLE
    ? say`${named(healing)} wins, because survivors find each other across the gaps and link up.`
    : say`${named(healing)} wins, but some gaps are too wide for the survivors to search across.`;
}

function explainRepair({ designs: [healing, none] }: Finding): Evidence {
  const links = count(Math.round(healing.now.metric(NEW_LINKS)), 'new link');
  return {
    phrase: say`With ${named(none, 'no healing')}, ${Math.round(none.now.mean)}% of the survivors stay connected. ${named(healing)} uses ${links}, and connects ${Math.round(healing.now.mean)}%. A search needs 2 hops to cross one crashed agent, and another hop for each further one in a row.`,
    metric: NEW_LINKS,
  };
}

export const selfHealingExamples: Example[] = defineExamples([
  {
    id: 'self-healing',
    listing: { chapter: 'robustness', card: 4, lesson: 'robustness' },
    title: 'A network that heals itself',
    question: 'Can a network survive the loss of its hubs?',
    description:
      'An attack removes the hubs. Survivors know who was a few hops away, and can still call them.',
    summary:
      'An attack on the hubs shatters a scale-free graph, unless the survivors can find each other and form new links.',
    answer: {
      word: (finding) => say`${wordVerdictOnHealing(finding)}${wordChange(finding, contest)}`,
      why: explainRepair,
      assumption: HOPS,
      metrics: [NEW_LINKS],
      inThisRun: (healing, none) =>
        `${healing.text(CONNECTED)} of the survivors are connected with healing, and ${none.text(CONNECTED)} without.`,
    },
    suggestion: 'lower Links per new agent to 1.',
    action: { set: { [LINKS]: 1 }, from: 4 },
    labels: {
      [ATTACKED]: 'Attacked agents',
      [CONNECTED]: 'Survivors connected',
      [HOPS]: 'Hops they can search',
      [LINKS]: 'Links per new agent',
    },
    sliderStops: {
      [ATTACKED]: [0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8],
      [HOPS]: [1, 2, 3, 4, 5],
      [LINKS]: [1, 2, 3, 4, 5],
    },
    curveRanges: { [CONNECTED]: [0, 100] },
    stillAt: 9,
    slidersReplayFrom: 5,
    keywords: 'adaptation, self-healing, targeted attack, single point of failure, resilience, robustness',
    scenario: {
      agents: 100,
      topology: { id: 'barabasi-albert', links: 2 },
      network: { id: 'uniform', meanSeconds: 0.25 },
      environment: { id: 'facts', meanSeconds: 3 },
      faults: [{ id: 'crash', law: 'once', atSeconds: 5, lastsSeconds: 0, who: 'connected', many: 0.2 }],
      remedies: [{ id: 'heal', noticeSeconds: 3, searchHops: 2 }],
    },
    label: 'Self-healing',
    pinned: { 'No healing': { remedies: [] } },
    view: {
      charts: [CONNECTED],
      scaling: { measure: CONNECTED, against: ATTACKED },
      events: ['crash'],
      controls: [ATTACKED, HOPS, LINKS],
      colour: 'component',
      size: 'degree',
      pace: 1.5,
      // The hubs are seen just before the attack, and the repair soon follows.
      start: 4.4,
      duration: 20,
    },
  },
]);
