import { expect, it } from 'vitest';
import { howMany } from '../../src/questions/howMany.ts';
import { addressOf } from '../../src/store/address.ts';
import { keyOf } from '../../src/store/answers.ts';
import { restOf } from '../../src/store/dials.ts';
import { fileOf } from '../../src/store/fileOf.ts';
import { addressIn } from '../../src/store/files.ts';
import { atHand } from '../../src/store/longTexts.ts';
import { asked, type Page } from '../../src/store/page.ts';

const graph = '0 1\n'.repeat(100_000);

function pageWith(text: string): Page {
  const page = asked(howMany);
  const changes = { 'topology.id': 'given', 'topology.graph': text };
  return { ...page, stage: 'open', setting: { ...page.setting, changes } };
}

it.each<[string, (page: Page) => string]>([
  ['the address', addressOf],
  ['the key of a curve', ({ setting }) => keyOf(setting)],
  ['the key of a dial', ({ setting }) => restOf(howMany, setting, 'environment.steps')],
])('%s stays short with a long text, and tells it from one that differs in a sign', (_name, write) => {
  expect(write(pageWith(graph)).length).toBeLessThan(200);
  expect(write(pageWith(graph))).not.toBe(write(pageWith(graph.replace('1', '2'))));
});

it('a file holds a long text once, and brings it to another browser', async () => {
  const saved = fileOf(pageWith(graph));
  expect(saved.length).toBeLessThan(1.5 * graph.length);
  atHand.clear();
  const said = new URLSearchParams(await addressIn(new File([saved], 'world.json')));
  expect(atHand.get(said.get('topology.graph') ?? '') === graph).toBe(true);
});
