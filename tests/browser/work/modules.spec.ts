import { loadLink } from '../../../src/document/links/load.ts';
import { encodeFile } from '../../../src/document/links/savedFile.ts';
import { pushGossip } from '../../../src/programs/sources/dissemination.ts';
import { programScenario } from '../../../src/programs/starters.ts';
import { expect, test } from '../playground/fixture.ts';
import { listIn, openFromList, openList } from './fixture.ts';

const program = programScenario('protocol', `// Written by me\n${pushGossip}`);
const drawn = {
  ...loadLink('gossip').document.scenario,
  agents: 3,
  topology: { id: 'given', graph: 'Ada Bo\nBo Cy' },
};

for (const { scenario, menu, id, content, tag } of [
  { scenario: drawn, menu: 'Topology', id: 'ring', content: 'Ada Bo', tag: [] },
  { scenario: program, menu: 'Protocol', id: 'flooding', content: 'Written by me', tag: ['@all'] },
])
  test(`another ${menu} leaves the user’s own in Your work`, { tag }, async ({ playground, page }) => {
    await playground.openExample('gossip');
    await playground.dropFile(
      'mine.json',
      encodeFile({ scenario, commands: [], pinned: [], view: { title: 'Mine' } }),
    );
    await playground.choose(menu, id);
    await expect(playground.report).toContainText('Your work keeps the former scenario');
    await page.reload();
    await playground.settle();
    const saved = async () => JSON.stringify(JSON.parse(await playground.download('Save')).scenario);
    expect(await saved()).not.toContain(content);
    await openFromList(playground, /mine\.json/);
    await expect.poll(saved).toContain(content);
  });

test('Other systems lists demos, and the edits stay in Your work', { tag: '@all' }, async ({
  playground,
  page,
}) => {
  await playground.openExample('q-learning');
  await playground.type('Agents', '7');
  await playground.choose('Learner', 'other systems');
  const results = page.getByRole('listbox', { name: 'Results' }).getByRole('option');
  await expect(results.first()).toContainText('Learner: ');
  await expect(results.filter({ hasNotText: 'Learner: ' })).toHaveCount(0);
  const title = await playground.title.innerText();
  await page.keyboard.press('Enter');
  await expect(playground.title).not.toHaveText(title);
  await openList(playground);
  await listIn(page)
    .getByText(/^Small changes/)
    .click();
  await listIn(page).getByRole('listitem').filter({ hasText: '7 agents' }).getByRole('link').click();
  await expect(playground.title).toHaveText(title);
  expect(JSON.parse(await playground.download('Save')).scenario.agents).toBe(7);
});
