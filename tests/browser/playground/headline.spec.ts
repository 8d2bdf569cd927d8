import { encodeLink } from '../../../src/document/links/link.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { completeScenario } from '../../../src/engine/scenario/parse.ts';
import { expect, test } from './fixture.ts';

test('the headline follows a setting and not the playhead, and keeps its height', async ({
  playground,
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await playground.openExample('small-world-gossip');
  const headline = page.locator('.playground-result[data-stale="false"]');
  await expect(headline).toHaveText(/A few shortcuts make it much faster/);
  const shipped = await headline.innerText();
  const row = page.locator('.playground-finding');
  const box = await row.boundingBox();
  await playground.seek(0.5);
  await expect(headline).toHaveText(shipped);

  await playground.field('Shortcuts').fill('0');
  await playground.field('Shortcuts').press('Enter');
  await expect(headline.filter({ hasNotText: shipped })).toHaveText(/tie at every size/);
  expect(await row.boundingBox()).toEqual(box);
  await playground.click('Undo');
  await expect(headline).toHaveText(shipped);
});

test('after a crash the headline gives its effect, and the finding moves to the curve', async ({
  playground,
  page,
}) => {
  await playground.openExample('raft');
  const headline = page.locator('.playground-result[data-stale="false"]');
  await expect(headline).toHaveText(/^An election takes about as long/);
  const shipped = await headline.innerText();
  await page.getByRole('button', { name: /crash the leader/i }).click();
  await expect(page.getByText(/ now \(.+ before the crash\)/)).toBeVisible();
  await expect(headline).toHaveText(/time without a leader is \d+ ms with your crash, and \d+ ms without\.$/);
  await expect(page.locator('.curve-finding')).toHaveText(shipped);
  await expect(page.locator('.small-curve')).toContainText(/without your crash/i);
  await playground.click('Why?');
  await expect(page.getByRole('group', { name: 'Why?' })).toContainText('measured without your crash');
});

test('a run that a crash has stalled says so in place of the headline', async ({ playground, page }) => {
  const { document } = examples.find(({ id }) => id === 'more-failures')!;
  const commands = [{ time: 50, do: 'crash', agent: 0 }] as const;
  await playground.open(encodeLink({ ...document, commands, view: { ...document.view, time: 51 } }));
  await expect(page.locator('.playground-result')).toHaveText(
    /^“All needed” has stalled. The coordinator is down/,
  );
});

test('a run that an added fault has stalled says so after the headline', async ({ playground, page }) => {
  const scenario = completeScenario({
    version: 1,
    seed: 1,
    agents: 3,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: 0.01 },
    protocol: { id: 'flooding' },
    environment: { id: 'requests', arrivals: 'closed' },
    architecture: { id: 'monolith' },
    faults: [{ id: 'hang', law: 'once', lastsSeconds: 0, atSeconds: 10 }],
  });
  await playground.open(
    encodeLink({ scenario, commands: [], pinned: [], view: { duration: 120, time: 110 } }),
  );
  await expect(page.locator('.playground-result')).toContainText(
    /\. The run has stalled\. Every user is waiting: 10 requests are unanswered\./,
  );
});
