import { encodeLink } from '../../../src/document/links/link.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { lessonLink, packLesson } from '../../../src/teaching/lessons/links.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { reach } from '../../../src/node/generate/screenshots/controls.ts';
import { fiveDesigns } from '../../helpers/fiveDesigns.ts';
import { expect, type PlaygroundDriver, test } from './fixture.ts';

async function findLeader(playground: PlaygroundDriver, candidates: number[]): Promise<number> {
  for (const agent of candidates) {
    await playground.inspect(agent);
    if (/leader/i.test(await playground.detail('Role').innerText())) return agent;
  }
  throw new Error('No server is the leader.');
}

test('1. gossip spreads over a scale-free graph of 200 agents with hubs', { tag: '@all' }, async ({
  playground,
}) => {
  await playground.openExample('scale-free-gossip');
  await playground.click('Each agent');
  await expect(playground.view.getByRole('img', { name: /Hubs: \d+% told/ })).toBeVisible();
  await playground.show('Network');
  await expect(playground.view.getByRole('img', { name: /200 agents and \d{3} links/ })).toBeVisible();
  await expect(playground.view.getByRole('list', { name: 'Legend' })).toContainText('Hub');
  await playground.seek(0.1);
  expect(await playground.lastValue('Coverage')).toBeLessThan(30);
  await playground.seek(1);
  expect(await playground.lastValue('Coverage')).toBeGreaterThan(90);
});

test('a graph without hubs is drawn as a network, alone or beside one with hubs', async ({ playground }) => {
  const network = playground.view.getByRole('img', { name: /200 agents and \d+ links/ });
  await playground.openExample('scale-free-gossip');
  await playground.choose('Topology', 'Ring');
  await expect(network).toBeVisible();
  await playground.click('Undo');
  await playground.click('Keep this run');
  await playground.choose('Topology', 'Ring');
  await expect(network).toBeVisible();
  await expect(playground.view.getByRole('img', { name: /Hubs: \d+% told/ })).toBeVisible();
});

test('a chosen picture survives a change of view, side by side and alone', { tag: '@all' }, async ({
  playground,
}) => {
  const picture = (name: RegExp) => playground.view.getByRole('img', { name });
  await playground.openExample('herding');
  await playground.click('Summary');
  await playground.show('Charts');
  await playground.show('Environment');
  await expect(await reach(playground.page, 'button', 'Summary')).toHaveAttribute('aria-pressed', 'true');
  await playground.showAlone();
  await playground.choose('Show', 'Analysts');
  await playground.show('Network');
  await playground.show('Environment');
  await expect(picture(/Own clue/)).toHaveCount(1);
  await expect(await reach(playground.page, 'button', 'Live')).toHaveAttribute('aria-pressed', 'true');
});

test('a link finds a renamed picture by its stored title', async ({ playground }) => {
  const [{ document }] = examples.filter(({ id }) => id === 'value-factorization');
  await playground.open(
    encodeLink({ ...document, pinned: [], view: { main: 'environment', panel: 'Game tree' } }),
  );
  await expect(playground.view.getByRole('img', { name: /Choice of game/ })).toBeVisible();
});

test.describe('without a picture of hubs', () => {
  const [{ document }] = examples.filter(({ id }) => id === 'scale-free-gossip');
  const change = (changes: Partial<Scenario>) => ({
    ...document,
    view: { ...document.view, main: 'environment' as const },
    scenario: { ...document.scenario, ...changes },
  });

  test('an embed that stores the network gains no view', { tag: '@all' }, async ({ page, address }) => {
    const link = encodeLink({
      scenario: document.scenario,
      commands: [],
      pinned: [],
      view: { main: 'network' },
    });
    await page.goto(`${address}?embed&views=network,environment,charts#${link}`);
    await expect(page.getByRole('img', { name: /200 agents and \d+ links/ })).toBeVisible();
    await expect(page.getByRole('tab')).toHaveText(['Network', 'Charts']);
  });

  test('a crowd shows who knows', { tag: '@all' }, async ({ playground }) => {
    await playground.open(encodeLink(change({ agents: 2000 })));
    await expect(playground.view.getByRole('img', { name: /Who knows/ })).toBeVisible();
  });

  test('a run with no updates shows the network', { tag: '@all' }, async ({ playground }) => {
    await playground.open(encodeLink(change({ environment: { id: 'facts', updates: false } })));
    await expect(playground.view.getByRole('img', { name: /200 agents and \d+ links/ })).toBeVisible();
  });

  test('a prediction shows the network', { tag: '@all' }, async ({ page, address }) => {
    const prediction = {
      prompt: 'Who?',
      options: ['All', 'Some'],
      answer: 0,
      picture: 'environment' as const,
    };
    const steps = [{ title: 'Guess', playground: change({ agents: 12 }), prediction }];
    await page.goto(`${address}#${lessonLink(packLesson({ title: 'Class', steps }))}`);
    await expect(page.getByRole('img', { name: /12 agents and \d+ links/ })).toBeVisible();
  });
});

test('2. fanout and packet loss act in the middle of a run', async ({ playground, page }) => {
  await playground.openExample('scale-free-gossip');
  await playground.click('Each agent');
  await playground.seek(0.25);
  const unchanged = await playground.lastValue('Coverage');
  await playground.seek(0.1);
  const time = await playground.clock.innerText();
  await page.getByRole('slider', { name: 'Fanout' }).click();
  await expect(playground.chart('Coverage')).toContainText('Fanout:');
  await expect(playground.clock).toHaveText(time);
  await playground.seek(0.25);
  expect(await playground.lastValue('Coverage')).toBeGreaterThan(unchanged + 20);

  await playground.click('Undo');
  await playground.type('Packet loss', '87');
  await expect(page.getByRole('group', { name: 'Playback' })).toContainText('Packet loss: 87%');
  await playground.seek(0.25);
  expect(await playground.lastValue('Coverage')).toBeLessThan(unchanged);
  await playground.field('Packet loss').press('Control+z');
  await expect(page.getByRole('group', { name: 'Playback' })).not.toContainText('Packet loss:');
});

test('3. Raft elects another leader after a crash, event by event', async ({ playground }) => {
  const servers = [0, 1, 2, 3, 4];
  await playground.openExample('raft');
  await playground.seek(0.2);
  const leader = await findLeader(playground, servers);
  const term = Number(await playground.detail('Term').innerText());
  await playground.click('Crash');
  await expect(playground.detail('Status')).toHaveText('Crashed');
  const time = await playground.clock.innerText();
  for (let step = 0; step < 3; step++) await playground.click('Step forward');
  await expect(playground.clock).not.toHaveText(time);
  await expect(playground.page.getByRole('status', { name: 'Run status' })).toContainText(
    /from Agent \d to Agent \d/,
  );
  await playground.seek(0.33);
  await expect(playground.view.getByRole('img', { name: /Messages: .*RequestVote/ })).toBeVisible();
  await playground.seek(0.6);
  await findLeader(playground, servers.toSpliced(leader, 1));
  expect(Number(await playground.detail('Term').innerText())).toBeGreaterThan(term);
  await expect(playground.inspector.getByRole('table', { name: /Log/ })).toBeVisible();
});

test('4. PBFT replaces Raft and tolerates one Byzantine replica of four, but not two', {
  tag: '@all',
}, async ({ playground, page }) => {
  await playground.open('playground?module=protocol.raft');
  await expect(playground.picker('Protocol')).toBeVisible();
  await playground.choose('Protocol', 'PBFT');
  await expect(playground.title).toContainText('PBFT');
  await playground.click('Undo');
  await expect(playground.title).toContainText('Raft');
  await playground.open('playground?module=protocol.pbft&parameter=checkpointPeriod');
  await expect(playground.field('Agents')).toHaveValue('4');
  await page.getByRole('searchbox', { name: 'Find a parameter' }).fill('Byzantine');
  await expect(playground.field('Byzantine agents')).toHaveValue('1');
  await playground.choose('Behaviour', 'Silent');
  await playground.seek(1);
  expect(await playground.lastValue('Committed commands')).toBeGreaterThan(10);
  await expect(playground.view.getByRole('img', { name: /Messages: .*Pre-prepare/ })).toBeVisible();
  await playground.type('Byzantine agents', '2');
  await playground.seek(1);
  expect(await playground.lastValue('Committed commands')).toBe(0);
});

test('5. a pinned Q-learning curve stays while learning rate and exploration change', {
  tag: '@all',
}, async ({ playground }) => {
  await playground.openExample('q-learning');
  await playground.click('Keep this run');
  await playground.type('Learning rate α', '0.2');
  await playground.type('Exploration rate ε', '0.9');
  await playground.seek(1);
  const pinned = await playground.lastValue('Episode length', 'Learning rate α 0.5');
  expect(pinned).toBeLessThan(30);
  expect(await playground.lastValue('Episode length')).toBeGreaterThan(pinned);
  await playground.inspect(0);
  await expect(playground.inspector.getByRole('columnheader', { name: 'Q-value' })).toBeVisible();
});

test('6. IQL, VDN and QMIX share one chart', { tag: '@all' }, async ({ playground }) => {
  await playground.openExample('value-factorization');
  await playground.seek(1);
  const qmix = await playground.lastValue('Pairs that earn most', 'Joint value');
  expect(qmix).toBeGreaterThan(await playground.lastValue('Pairs that earn most', 'Summed values'));
  expect(qmix).toBeGreaterThan(await playground.lastValue('Pairs that earn most', 'Separate values'));
});

test('7. FedAvg learns over many rounds and pays for non-IID data', { tag: '@all' }, async ({
  playground,
}) => {
  await playground.openExample('fedavg');
  await playground.show('Charts');
  await playground.seek(0.1);
  const early = await playground.lastValue('Test accuracy');
  await playground.seek(1);
  const late = await playground.lastValue('Test accuracy');
  await expect(playground.chart('Test accuracy')).toContainText('Round');
  expect(late).toBeGreaterThan(early + 10);
  expect(late).toBeLessThan(await playground.lastValue('Test accuracy', 'Even data'));
});

test('8. more load raises the p99 latency of both monolith and microservices', { tag: '@all' }, async ({
  playground,
}) => {
  const latencies = async (): Promise<number[]> => {
    await playground.seek(1);
    return Promise.all(
      ['Microservices', 'Monolith'].map((line) => playground.lastValue('p99 latency', line)),
    );
  };
  await playground.openExample('microservices');
  await playground.show('Charts');
  const [services, monolith] = await latencies();
  expect(services).toBeGreaterThan(monolith);
  await playground.click('Reset');
  await playground.type('Request rate', '19');
  const loaded = await latencies();
  expect(loaded[0]).toBeGreaterThan(services);
  expect(loaded[1]).toBeGreaterThan(monolith);
});

test('9. five architectures run side by side under their names', { tag: '@all' }, async ({
  playground,
  page,
}) => {
  await playground.open(encodeLink(fiveDesigns));
  await playground.seek(0.3);
  const names = ['Centralized', 'Single agent', 'Independent', 'Decentralized', 'Hybrid'];
  const rows = names.map(
    (name) => `${name}, \\d agents?: [^:]+: Task success rate \\d+% \\(\\d+% to \\d+%\\)`,
  );
  await expect(playground.view.getByRole('img')).toHaveAccessibleName(new RegExp(rows.join('.*')));
  await playground.show('Network');
  const panes = playground.view.getByRole('region');
  const headings = names.map((name) => new RegExp(`${name}.*?[\\d.]+%`));
  await expect(panes).toHaveText(headings.slice(0, 4));
  await page.getByRole('combobox', { name: /Fourth picture/ }).selectOption('Hybrid');
  await expect(panes).toHaveText(headings.toSpliced(3, 1));
  expect(new Set(await panes.locator('strong').allInnerTexts()).size).toBeGreaterThan(2);
  await playground.button('Menu of Hybrid').click();
  await playground.click('Edit Hybrid');
  await expect(panes.last().getByRole('button', { name: 'Hybrid', pressed: true })).toBeVisible();
  await playground.click('All parameters');
  await expect(page.getByRole('group', { name: 'Editing Hybrid' })).toBeVisible();
});

test('the curves of an epidemic are marked at the peaks that its panes state', { tag: '@all' }, async ({
  playground,
}) => {
  await playground.openExample('sir-epidemic');
  await playground.seek(0.9);
  const { page } = playground;
  await expect(async () => {
    const [full, half] = await page
      .locator('.viz-plot svg text')
      .filter({ hasText: /^[\d.]+%$/ })
      .allTextContents();
    const panes = playground.view.getByRole('region');
    expect(await panes.locator('.playground-live').allTextContents()).toEqual(
      [full, half].map((peak) => `This run: ${peak} so far`),
    );
  }).toPass({ timeout: 45_000 });
});

test('10. trust in the dishonest agents falls over time', { tag: '@all' }, async ({ playground }) => {
  await playground.openExample('trust');
  await expect(playground.field('Dishonest agents')).toHaveValue('60%');
  await playground.choose('Add chart', 'remedies.0.trust-untrustworthy');
  await playground.choose('Add chart', 'remedies.0.trust-honest');
  await playground.seek(0.02);
  const initial = await playground.lastValue('Trust (untrustworthy)');
  await playground.seek(1);
  await expect(playground.page.getByText(/^Latest: Agent \d is quarantined/)).toBeVisible();
  const final = await playground.lastValue('Trust (untrustworthy)');
  expect(final).toBeLessThan(initial);
  expect(final).toBeLessThan(await playground.lastValue('Trust (honest)'));
  await playground.inspect(1);
  await expect(playground.detail('Trust score')).toHaveText(/\d/);
});

test('11. each of the four industries has its own view and results', { tag: '@all' }, async ({
  playground,
}) => {
  const charts = {
    healthcare: 'Wait of less urgent cases',
    finance: 'Fraud losses',
    manufacturing: 'Delay beyond the ideal',
    entertainment: 'Harmful views',
  };
  for (const [example, chart] of Object.entries(charts)) {
    await playground.openExample(example);
    await playground.seek(0.5);
    await expect(playground.view.getByRole('figure', { name: 'Environment' })).toHaveCount(2);
    await expect(playground.view.getByRole('img').first()).toBeVisible();
    await playground.show('Charts');
    expect(await playground.lastValue(chart)).toBeGreaterThan(0);
  }
});

test('12. gossip runs among 10,000 agents', { tag: '@all' }, async ({ playground }) => {
  await playground.openExample('scale-free-gossip');
  await playground.click('Live');
  await playground.click('Each agent');
  await playground.type('Agents', '10,000');
  await expect(playground.view.getByRole('img', { name: /10,000 agents and [\d,]{5,} links/ })).toBeVisible();
  await playground.seek(0.8);
  expect(await playground.lastValue('Coverage')).toBeGreaterThan(30);
  await playground.click('Summary');
  await expect(playground.view.getByRole('img', { name: /Who knows/ })).toBeVisible();
});

test('13. a scenario is built from blank, and stays in Your work when another system opens', async ({
  playground,
  page,
}) => {
  await playground.openExample('raft');
  await playground.click('New scenario');
  await playground.choose('Topology', 'Ring');
  await playground.choose('Protocol', 'Flooding');
  await expect(playground.title).toHaveText('Flooding · Ring');
  await expect(playground.picker('Protocol').locator('[value=pbft]')).toHaveCount(0);
  await playground.click('Add mitigation');
  await expect(playground.button(/Retransmission/)).toBeEnabled();
  await expect(playground.button(/Hedg/)).toHaveCount(0);
  await page.keyboard.press('Escape');

  await playground.choose('Task', 'other systems');
  const search = page.getByRole('combobox', { name: 'Search' });
  await expect(page.getByRole('dialog').getByRole('option').first()).toContainText('Task: ');
  await search.fill('job shop');
  await page
    .getByRole('option', { name: /Task: / })
    .first()
    .click();
  await expect(playground.title).toHaveText(/job.shop/i);
  await playground.seek(1);
  expect(await playground.lastValue('Operations completed')).toBeGreaterThan(10);
  await playground.click('Your work');
  await expect(page.getByRole('dialog')).toContainText('Flooding · Ring');
});
