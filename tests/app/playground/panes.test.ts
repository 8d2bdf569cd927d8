import { expect, it } from 'vitest';
import { choosePanes } from '../../../src/app/playground/sideBySide/store/panes.ts';
import { blankDocument } from '../../../src/document/presentation.ts';

const kept = { scenario: blankDocument.scenario, commands: [] };
const design = { ...kept, linked: true };

it.each([
  ['an example keeps its designs', [design, design, design], [], [0, 1, 2, 3]],
  ['a kept run displaces no design', [design, kept], [], [0, 1, 2]],
  ['nor do several', [design, kept, kept], [], [0, 1, 2, 3]],
  ['a kept fifth run is shown', [design, design, design, kept], [], [0, 1, 2, 4]],
  ['a run without the measure has no pane', [kept], [1], [0]],
  ['nor does it displace a design', [design, kept], [2], [0, 1]],
  ['at most four runs play', [kept, kept, kept, kept], [], [0, 1, 2, 3]],
])('%s', (_, pinned, unrelated, panes) => {
  expect(choosePanes({ pinned }, unrelated)).toEqual(panes);
});
