/** The table of colours in the manual's Views page, for every module that is not a learner. */
import { describe, expect, it } from 'vitest';
import { ORANGE } from '../../../src/app/views/drawing/draw/palette.ts';
import { networkColour, styleModuleMessages } from '../../../src/app/views/network/draw/messageStyles.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { demoScenario } from '../../../src/engine/contract/demo.ts';
import type { Hue } from '../../../src/engine/contract/frame.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { Recorder } from '../../../src/engine/kernel/recording/recorder.ts';
import { DEFAULT_WORK_LIMIT, partsOf } from '../../../src/engine/open.ts';
import { readGlyphs } from '../../../src/engine/session/glyphs.ts';
import { readScenes } from '../../../src/engine/session/scenes.ts';
import { demoModules } from '../../helpers/demos.ts';
import { palette } from './helpers.ts';

/** Larger examples show the same marks as the demos of their modules. */
const MAX_AGENTS = 500;
const WATCHED_SECONDS = 3;

interface Mark {
  label: string;
  hue: Hue;
}

/** What a label must look like, by the words in it. The first match counts. */
const MEANINGS: readonly { meaning: string; words: RegExp; hues: readonly Hue[] }[] = [
  {
    meaning: 'wrong',
    words:
      /^(wrong|byzantine|fraudulent|traitor|late|blocked|failed|retry|rework)\b|\b(past target|overwritten)$/i,
    hues: ['wrong', 'paleWrong'],
  },
  {
    meaning: 'waiting',
    words: /^(idle|queued?|queueing|waiting|waits)\b|\bwaits$/i,
    hues: ['grey', 'paleGrey'],
  },
  {
    meaning: 'working',
    words: /^(work|working|busy|serving|running|treating|informed|doing the work)\b/i,
    hues: ['blue'],
  },
  {
    meaning: 'deciding',
    words: /^(leader|primary|coordinator|commander|root|has the lock)$/i,
    hues: ['ink'],
  },
  {
    meaning: 'message',
    words:
      /^(messages?|network|coordination|updating the others)\b|: (one|all) to all$|^(reading|result|traffic|clients and repairs|request \(1 in \d+ shown\))$/i,
    hues: ['pink'],
  },
];

/** Every labelled colour anywhere in a description: styles, bars, parts, and channels with their categories. */
function collectMarks(value: unknown): Mark[] {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return [];
  const { label, colour, colours, categories, parts }: Described = value;
  const names = categories ?? parts ?? [];
  return [
    ...(colour ? [{ label: label ?? '', hue: colour }] : []),
    ...(colours ?? []).map((hue, index) => ({ label: names[index] ?? '', hue })),
    ...Object.values(value).flatMap(collectMarks),
  ];
}

interface Described {
  label?: string;
  colour?: Hue;
  colours?: readonly Hue[];
  categories?: readonly string[];
  parts?: readonly string[];
}

function watch(scenario: Scenario, { start = 0, pace = 1 }: { start?: number; pace?: number }) {
  const recorder = new Recorder(partsOf(scenario), []);
  const { channels, breakdowns, messageKinds } = atOnce(
    recorder.record(start + WATCHED_SECONDS * pace, DEFAULT_WORK_LIMIT),
  );
  const { world } = recorder;
  return {
    marks: collectMarks([channels, breakdowns, readScenes(world, 0), readGlyphs(world)]),
    messageKinds,
  };
}

const runs = [
  ...demoModules.flatMap(({ family, id, demo }) =>
    demo ? { scenario: demoScenario(family, id, demo), view: demo.view ?? {} } : [],
  ),
  ...examples.map(({ document }) => document),
]
  .filter(({ scenario }) => !scenario.learner && scenario.agents <= MAX_AGENTS)
  .map(({ scenario, view }) => watch(scenario, view));
const marks = runs.flatMap((run) => run.marks);
const meaningOf = ({ label }: Mark): string | undefined =>
  MEANINGS.find(({ words }) => words.test(label))?.meaning;
const list = (some: readonly Mark[]): string[] => [
  ...new Set(some.map(({ label, hue }) => `${label}: ${hue}`)),
];

describe('one table of colours', () => {
  it.each(MEANINGS)(
    'gives $meaning one look in every scene, glyph, channel and breakdown',
    ({ meaning, hues }) => {
      const alike = marks.filter((mark) => meaningOf(mark) === meaning);
      expect(list(alike).length).toBeGreaterThan(1);
      expect(list(alike.filter(({ hue }) => !hues.includes(hue)))).toEqual([]);
    },
  );

  it('keeps pink for messages', () => {
    expect(list(marks.filter((mark) => mark.hue === 'pink' && meaningOf(mark) !== 'message'))).toEqual([]);
  });

  it('draws a message in another colour only for what it says', () => {
    const others = runs
      .flatMap(({ messageKinds }) => styleModuleMessages(messageKinds))
      .filter((style) => style.colour !== 'muted' && networkColour(style, palette) !== palette.live);
    expect([...new Set(others.map(({ label }) => label))].toSorted()).toEqual([
      'Contact',
      'Order to attack',
      'Order to retreat',
      'Parity fragment',
      'Reply A',
      'Reply B',
    ]);
    expect(others.map(({ colour }) => colour)).not.toContain(ORANGE);
  });
});
