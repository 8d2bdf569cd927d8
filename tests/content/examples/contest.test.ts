import { expect, it } from 'vitest';
import { type Contest, wordContest } from '../../../src/content/examples/contest.ts';
import { type DesignResult, type Finding, plainText } from '../../../src/content/examples/finding.ts';
import { partial } from '../../helpers/partial.ts';

const [gossip, relays, slow]: DesignResult[] = [0, 1, 2].map((colourIndex) =>
  partial<DesignResult>({
    colourIndex,
    beats: (other: DesignResult): boolean => colourIndex < 2 && other === slow,
  }),
);

const contest: Contest = {
  sides: [
    { name: 'gossip', cause: 'every listener tells' },
    { name: 'the relays', isPlural: true, cause: false },
    { name: 'the post' },
  ],
  onAxis: (at) => `With ${at} agents`,
  onAssumption: (value) => `At ${value} messages a second`,
};

const word = (fields: Partial<Finding>) =>
  wordContest(partial<Finding>({ designs: [gossip, relays], at: 8, isTie: false, ...fields }), contest);

const won = (at: number, winner?: DesignResult) => ({ at, winner, isTie: false });
const tied = (at: number) => ({ at, isTie: true });

it.each<[Partial<Finding>, string]>([
  [{ winner: gossip }, 'Gossip wins, because every listener tells.'],
  [{ winner: relays }, 'The relays win.'],
  [{ isTie: true }, 'Gossip and the relays do about equally well.'],
  [{}, 'Gossip and the relays are too close to call.'],
  [{ designs: [gossip, relays, slow], isTie: true }, 'Gossip and the relays do about equally well.'],
  [
    { winner: relays, change: won(64, gossip), turn: won(5, gossip) },
    'The relays win. With 64 agents, gossip wins.',
  ],
  [
    { winner: relays, change: won(64), turn: won(5, gossip) },
    'The relays win. At 5 messages a second, gossip wins.',
  ],
  [{ winner: relays, change: won(64) }, 'The relays win. With 64 agents, neither clearly leads.'],
  [{ winner: relays, change: tied(64), turn: won(5) }, 'The relays win. With 64 agents, neither leads.'],
])('words a finding (%#)', (fields, sentence) => {
  expect(plainText(word(fields))).toBe(sentence);
});

it('gives each name the colour of its design', () => {
  const names = word({ winner: relays, turn: won(5, gossip) }).filter((piece) => 'colourIndex' in piece);
  expect(names).toEqual([
    { text: 'The relays', colourIndex: 1 },
    { text: 'gossip', colourIndex: 0 },
  ]);
});
