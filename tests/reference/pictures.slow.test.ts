/** Every example's picture on two screens. An update accepts a changed picture, but never a lost label. */
import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { guardLabels } from '../../src/app/views/drawing/draw/labels.ts';
import { examples } from '../../src/content/examples/index.ts';
import { importWithFixedFont } from './pictures/font.ts';
import { SvgWriter } from './pictures/svg.ts';

const FOLDER = './__snapshots__/pictures';

const ACCEPTED_LOSSES: Record<string, string[]> = {
  // The lowest rows of the stage have room for one note, and this is the second.
  'cheap-or-strong.phone': ['dropped: no right answer given'],
  // On a phone, these do not fit in the smallest type.
  'workflow-patterns.phone': ['dropped: slowest: mean 4.7 s', 'dropped: All wait for the slowest'],
};

const { drawStill, runExample } = await importWithFixedFont(() => import('./pictures/draw.ts'));

it.each(examples.map((example) => [example.id, example] as const))(
  'the picture of %s',
  async (id, example) => {
    const still = runExample(example);
    for (const screen of ['desktop', 'phone'] as const) {
      const { svg, lostLabels } = drawStill(still, screen);
      expect.soft(lostLabels, `Labels on a ${screen}`).toEqual(ACCEPTED_LOSSES[`${id}.${screen}`] ?? []);
      expect(svg).not.toMatch(/NaN|undefined|Infinity/);
      await expect(svg).toMatchFileSnapshot(`${FOLDER}/${id}.${screen}.svg`);
    }
    const diagramsWithoutData = still.peers
      .flatMap((data) => data.scenesAt(data.end))
      .filter(
        (scene) => scene.kind === 'plot' && !(scene.x.label ?? scene.data ?? scene.stacks ?? scene.crowd),
      );
    expect(
      diagramsWithoutData.map(({ label }) => label),
      'A CSV would hold coordinates',
    ).toEqual([]);
  },
);

it('names an overflow in whole words, also in a phone’s narrow node', () => {
  const [example] = examples.filter(({ id }) => id === 'workflow-patterns');
  const { scenario } = example.document;
  const environment = { ...scenario.environment, contextTokens: 2000 };
  const still = runExample({
    ...example,
    document: { ...example.document, scenario: { ...scenario, environment } },
  });
  expect(drawStill(still, 'desktop').svg).toContain('>Overflows<');
  expect(drawStill(still, 'phone').svg).toContain('>Too big<');
});

it('notices a label that is covered, cut or beyond the edge', () => {
  const bounds = { x: 0, y: 0, width: 200, height: 100 };
  const svg = new SvgWriter(bounds);
  const guarded = guardLabels(svg, bounds);
  const style = { fill: 'black' };
  guarded.text('Whole', 10, 20, style);
  guarded.text('Covered', 10, 22, style);
  guarded.text('Cu…', 10, 50, style);
  svg.text('Beyond', 190, 80, style);
  expect(svg.takeLostLabels()).toEqual(['dropped: Covered', 'clipped: Cu…', 'clipped: Beyond']);
});

it('stores no picture of a removed example', () => {
  const files = readdirSync(new URL(FOLDER, import.meta.url));
  expect(files.filter((file) => !examples.some(({ id }) => file.startsWith(`${id}.`)))).toEqual([]);
});
