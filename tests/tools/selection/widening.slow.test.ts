import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { MAX_EDITED_CASES, pickChanged, type Subject } from '../../helpers/sample.ts';
import { filesUnder, read } from '../../helpers/source.ts';
import { findCommit } from './git.mjs';
import {
  findEdits,
  findExamplesUsing,
  listDeclared,
  listNewResults,
  listSampling,
  STORED_RESULTS,
  subjects,
} from './widening.ts';

it.each(Object.keys(subjects) as Subject[])('every %s has a file that declares it', (subject) => {
  const { folder, ids } = subjects[subject];
  const declared = filesUnder(folder).flatMap((path) => listDeclared(subject, path));
  expect(ids.length).toBeGreaterThan(10);
  expect(ids.filter((id) => !declared.includes(id))).toEqual([]);
});

it('an edit counts for the module that loads the file, and for none beyond the modules’ folder', () => {
  const folder = 'src/engine/modules/protocols';
  const [flooding, helper] = [`${folder}/dissemination/flooding.ts`, `${folder}/shared/seenSet.ts`];
  const importers = new Map([
    [helper, [flooding]],
    ['src/engine/kernel/world.ts', [flooding]],
  ]);
  expect(findEdits('module', [flooding, helper], importers)).toEqual({ flooding: 0 });
  expect(findEdits('module', [helper], importers)).toEqual({ flooding: 1 });
  expect(findEdits('module', ['src/engine/kernel/world.ts', `${folder}/deleted.ts`], importers)).toEqual({});
});

it('an edited module counts for the examples that run it', () => {
  const edits = findExamplesUsing({ raft: 0 });
  expect(edits.raft).toBe(1);
  expect(edits).not.toHaveProperty('doctors');
});

it('a stored result counts if it is new or different', () => {
  const stored = read(STORED_RESULTS);
  const before = stored
    .replace('module > protocol raft 1`] = `\n{', '$&\n  "gone": 1,')
    .replace('example > doctors 1', 'example > renamed 1');
  expect(listNewResults('module', before, stored)).toEqual(['raft']);
  expect(listNewResults('example', before, stored)).toEqual(['doctors']);
});

it('a further metric changes no stored result', () => {
  const stored = read(STORED_RESULTS);
  const before = stored.replaceAll(/^ *"world\.dropped": .*\n/gm, '');
  expect(before).not.toBe(stored);
  expect(listNewResults('example', before, stored)).toEqual([]);
});

it('a changed test file runs whole if it samples or has a test for full runs', () => {
  const [sampling, tagged] = ['tests/tools/fuzz/fuzz.slow.test.ts', 'tests/browser/teams.spec.ts'];
  const importers = new Map([
    ['tests/helpers/sample.ts', [sampling, 'tests/tools/tweaks/tweaks.slow.test.ts']],
  ]);
  expect(listSampling([sampling, tagged, 'tests/tools/tidy/files.test.ts'], importers)).toEqual([
    tagged,
    sampling,
  ]);
});

it('a commit that the checkout lacks is no error', () => expect(findCommit('1'.repeat(40))).toBeUndefined());

describe('a widened sample', () => {
  it('has the cases that name a changed id as a whole word', () => {
    const names = ['protocol raft', 'raft-figure-8', 'lessons/gossip/3', 'push-sum', 'constructor'];
    expect(pickChanged(names, { results: ['raft'], edits: { gossip: 0, push: 0 } })).toEqual([
      'protocol raft',
      'lessons/gossip/3',
    ]);
  });

  it('has every changed result, but only the nearest of many edits', () => {
    const ids = range(40).map((index) => `id${index}`);
    const edits = Object.fromEntries(ids.map((id) => [id, id === 'id39' ? 0 : 1]));
    expect(pickChanged(ids, { results: ids.slice(0, 20), edits })).toEqual([
      ...ids.slice(0, 20),
      'id39',
      ...ids.slice(20, 19 + MAX_EDITED_CASES),
    ]);
  });
});
