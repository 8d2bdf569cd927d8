import { expect, it } from 'vitest';
import { builtInItems, catalogItems } from '../../../src/app/shell/search/store/items.ts';
import { loadLink } from '../../../src/document/links/load.ts';
import { createSearch } from '../../../src/teaching/gallery/ranking.ts';
import { listChoices } from '../../../src/document/choices.ts';
import { catalog } from '../playground/tweaks.ts';

const search = createSearch([...builtInItems(catalog), ...catalogItems(catalog)]);

it.each([
  ['compare topologies', 'hidden-picture', 'topology'],
  ['Raft vs Paxos', 'raft', 'protocol'],
  ['gossip vs flooding', 'gossip', 'protocol'],
  ['compare architectures', 'team-designs', 'architecture'],
])('"%s" first finds the list of %s', (query, example, path) => {
  const [{ target }] = search(query);
  const { document } = loadLink(typeof target === 'string' ? target : expect.unreachable());
  expect(document).toMatchObject({ example, view: { compare: path } });
  expect(listChoices(catalog, document.scenario).map((choice) => choice.path)).toContain(path);
});
