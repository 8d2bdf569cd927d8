import { mean, range } from 'd3';
import { describe, expect, it } from 'vitest';
import { mysteries, mysteryIds } from '../../../src/content/mysteries/index.ts';
import { type Case, figureStudy, scenarioOfCase } from '../../../src/content/mysteries/mystery.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import { unseal } from '../../../src/engine/contract/scenario.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { publishOutside } from '../../../src/engine/session/outside.ts';
import { Session } from '../../../src/engine/session/session.ts';
import { SessionService } from '../../../src/worker/session/service.ts';
import { StudyThread } from '../../../src/worker/studies/thread.ts';
import { sampled, trialCount } from '../../helpers/sample.ts';
import { casesOf, figureOf, glanceTimes, sealedScenario, watch } from './helpers.ts';
// Each of these tells what an agent did, and none names a setting or a module.
import reviewed from './reviewedTexts.json' with { type: 'json' };

/** Adds every text within a value, with "#" for each number. */
function collectTexts(value: unknown, texts: Set<string>): void {
  if (typeof value === 'string') texts.add(value.replace(/\d+([.,]\d+)*( [mµ]?s\b)?/g, '#'));
  else if (typeof value === 'object' && value !== null && !ArrayBuffer.isView(value))
    for (const part of Object.values(value)) collectTexts(part, texts);
}

/** All that a case's session tells the page, with each agent and some messages selected in turn. */
async function publish(drawn: Case): Promise<unknown[]> {
  const { service, opened, updates, data } = await watch(
    sealedScenario(drawn),
    glanceTimes(drawn.mystery, 48),
  );
  const { serial, count } = data.recording.messages;
  const published: unknown[] = [opened, updates, service.readWarnings(1)];
  for (const agent of range(data.n))
    published.push(await service.inspectAgent(1, agent), service.offerActions(1, agent));
  for (const row of range(Math.max(0, count - 300), count))
    published.push(service.inspectMessage(1, serial[row]));
  return published;
}

it('publishes no field or table of an update that is not on its list', () => {
  const update = { time: 1, notes: {}, added: 1, tables: { alive: {}, causes: {}, added: {} } };
  expect(publishOutside(update as never)).toEqual({
    time: 1,
    tables: { alive: {} },
    verdict: { state: 'running', text: '', time: 1 },
  });
});

describe.each(mysteryIds)('the sealed mystery %s', (id) => {
  const mystery = mysteries[id];
  const cases = mystery.causes.map((cause) => casesOf(mystery, cause, 1)[0]);

  it('has no text of one cause alone, apart from reviewed observations', { timeout: 120_000 }, async () => {
    const byCause: Set<string>[] = [];
    for (const cause of mystery.causes) {
      const texts = new Set<string>();
      for (const drawn of casesOf(mystery, cause, trialCount(2, 6)))
        collectTexts(await publish(drawn), texts);
      expect(texts.size).toBeGreaterThan(100);
      byCause.push(texts);
    }
    const telling = byCause.flatMap((texts) =>
      [...texts].filter((text) => byCause.every((other) => other === texts || !other.has(text))),
    );
    expect(telling.filter((text) => !(reviewed[id] as string[]).includes(text))).toEqual([]);
  });

  it.each(cases)('leaves the digest of $cause.id alone', (drawn) => {
    const digestOf = (isSealed: boolean): unknown => {
      const scenario = isSealed ? unseal(sealedScenario(drawn)) : scenarioOfCase(drawn);
      const timer = { now: () => 0, isLate: () => false };
      const session = new Session(partsOf(scenario), [], timer, { digest: true, isSealed });
      atOnce(session.start());
      for (const time of [2, 4, 6]) {
        atOnce(session.seek(time));
        atOnce(session.update());
        atOnce(session.currentState(0));
      }
      return { digest: session.world.digest, events: session.world.events };
    };
    expect(digestOf(true)).toEqual(digestOf(false));
  });

  it.each(cases)('gives $cause.id the metrics of the unsealed run, live and as a series', async (drawn) => {
    const { metric } = mystery.figure;
    const expected = (await watch(scenarioOfCase(drawn), [6])).data.metricAt(metric, 6);
    expect((await watch(sealedScenario(drawn), [6])).data.metricAt(metric, 6)).toBe(expected);
    const service = new SessionService();
    await service.openSeries(1, { scenario: sealedScenario(drawn), commands: [] });
    let reply = await service.extendSeries(1, 6);
    while (reply.seconds < 6) reply = await service.extendSeries(1, 6);
    const { metrics, series } = reply;
    expect(series.values.at(metrics.findIndex((one) => one.id === metric) - metrics.length)).toBe(expected);
  });

  const dots = cases.flatMap((drawn) => mystery.sizes.map((agents) => ({ drawn, agents })));
  it.each(sampled(dots, ({ drawn, agents }) => `${drawn.cause.id} ${agents}`, 5))(
    'measures $drawn.cause.id among $agents as the unsealed case',
    async ({ drawn, agents }) => {
      const study = figureStudy(mystery, sealedScenario(drawn), [agents]);
      const thread = new StudyThread();
      await thread.open(1, study);
      const [cell] = (await thread.plan(1, Infinity))!.cells;
      const runs = range(study.seeds).map((run) => ({ ...cell, run, seed: drawn.runSeed + run }));
      const rows = await thread.work(1, runs, Infinity);
      expect(mean(rows, ({ measures }) => measures[mystery.figure.metric])).toBe(
        figureOf(mystery, scenarioOfCase(drawn, agents)),
      );
    },
  );
});
