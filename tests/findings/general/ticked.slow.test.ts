import { expect, it } from 'vitest';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadLink } from '../../../src/document/links/load.ts';
import { findExample, tweak } from '../../app/playground/tweaks.ts';
import { readHeaders } from '../compare/headers.ts';
import { tick } from '../compare/lists.ts';
import { readState, withFault, withScaling } from '../states.ts';

const start = tweak(findExample('hidden-picture').document, 'agents', 16);

it('speaks of the row that was ticked last', async () => {
  const both = tick(start, 'topology', 'ring', 'star');
  expect((await readState(both, [16])).text).toMatch(/^Grid beats Star /);
  expect((await readState(tick(start, 'topology', 'star', 'ring'), [16])).text).toMatch(
    /Ring.* the largest gap is between \w+ \(\d+%\) and Star \(\d+%\)\.$/,
  );
  expect((await readState(tick(both, 'topology', 'star'), [16])).text).not.toContain('Star');
});

it('keeps that row in a link', async () => {
  const both = tick(start, 'topology', 'ring', 'star');
  expect((await readState(loadLink(encodeLink(both)).document, [16])).text).toBe(
    (await readState(both, [16])).text,
  );
});

it('speaks of the selected run instead, also after a link, and of all once that run is unticked', async () => {
  const both = tick(start, 'topology', 'star', 'ring');
  const selected = { ...both, view: { ...both.view, selected: both.pinned[0].design } };
  const { text } = await readState(loadLink(encodeLink(selected)).document, [16]);
  expect(text).toMatch(/^\w+ beats Star /);
  expect(text).not.toContain('largest gap');
  const [rest, never] = [tick(selected, 'topology', 'star'), tick(start, 'topology', 'ring')];
  expect((await readState(rest, [16])).text).toBe((await readState(never, [16])).text);
});

it('speaks of PBFT on the example of more failures', async () => {
  const { document } = findExample('more-failures');
  const { text } = await readState(tick(document, 'protocol', 'pbft'), [document.scenario.agents]);
  expect(text).toContain('PBFT');
});

it('leaves Raft out of a contest with equivocators, but not of one with silent agents', async () => {
  const read = async (behaviour: string) => {
    const attacked = tweak(withFault('raft', 'byzantine', { liars: 2, behaviour }), 'agents', 7);
    const compared = tick(
      withScaling(attacked, { measure: 'commit-latency' }),
      'protocol',
      'pbft',
      'hotstuff',
    );
    return (await readState(compared, [7])).text;
  };
  const text = await read('equivocating');
  expect(text).toMatch(/^Lies are not modelled for Raft, so it is not ranked\. .*HotStuff/);
  expect(text.match(/Raft/g)).toHaveLength(1);
  expect(await read('silent')).not.toContain('not modelled');
});

it.each([
  ['trust', 'single', /^“Single agent” is not ranked: a lone agent never lies\./],
  ['team-designs', 'hybrid', /Hybrid is not ranked: the model does not reproduce the order of real teams\./],
])('names no winner against a row that the list of %s does not rank', async (id, option, sentence) => {
  const ticked = tick(findExample(id).document, 'architecture', option);
  expect((await readState(ticked)).text).toMatch(sentence);
  expect((await readHeaders(ticked)).runs.flatMap(({ mark }) => mark ?? [])).toEqual([]);
});
