/** Random choices from the menus of all examples. `CHOICE_SEED` draws others. */
import { expect, it } from 'vitest';
import { planChoice } from '../../../src/app/playground/controls/store/moduleChoice.ts';
import { menuOf } from '../../../src/app/playground/controls/store/moduleMenu.ts';
import { reviseForRestart } from '../../../src/app/playground/store/revision.ts';
import { examples } from '../../../src/content/examples/index.ts';
import type { PlaygroundDocument, RunSpec } from '../../../src/content/schema/document.ts';
import { runsOf } from '../../../src/document/designs.ts';
import { countAgents, scenarioDifferences } from '../../../src/document/differences.ts';
import { loadText } from '../../../src/document/links/load.ts';
import { encodeFile } from '../../../src/document/links/savedFile.ts';
import { headingOf } from '../../../src/document/presentation.ts';
import { single } from '../../../src/engine/contract/scenario.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import { Chance } from '../../../src/engine/math/chance.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { setUpScaling } from '../../../src/findings/points/planning.ts';
import { hasCurve } from '../../../src/findings/points/setup.ts';
import { editor } from '../../../src/worker/playground/editor.ts';
import { scenarioService } from '../../../src/worker/studies/scenarioService.ts';
import { catalog, stateOf } from '../../helpers/demos.ts';

const CHOICES = 300;
const SECONDS = 30;
/** Most choices show in the first few events, so a run is compared in growing steps. */
const EVENT_STEPS = [1000, 10_000, 100_000];

const chance = new Chance(Number(process.env.CHOICE_SEED ?? 1), 'choices');
const pick = <T>(list: readonly T[]): T => list[chance.below(list.length)];

const choices = Array.from({ length: CHOICES }, (_, turn) => {
  const { id: example, document } = examples[turn % examples.length];
  const { scenario } = document;
  const menus = single.map((family) =>
    menuOf(catalog, scenario, family)
      .flatMap(({ modules }) => modules.map(({ id }) => ({ family, id })))
      .filter(({ id }) => id !== scenario[family]?.id),
  );
  return { example, document, ...pick(pick(menus.filter((menu) => menu.length > 0))) };
});

/** A target's level has no bearing on the axis, and finding it takes a run. */
const planner = { ...scenarioService, findTarget: () => 1 };

async function axisOf(document: PlaygroundDocument): Promise<string | undefined> {
  const setup = await setUpScaling(planner, catalog, document, SECONDS);
  return hasCurve(setup) ? setup.axis.path : undefined;
}

function differ(before: RunSpec, after: RunSpec, seconds: number, metrics: RegExp): boolean {
  const worlds = [before, after].map(({ scenario, commands }) =>
    openWorld(scenario, commands, { checks: false }),
  );
  return EVENT_STEPS.some((events) => {
    for (const world of worlds) world.advance(seconds, events);
    const [old, current]: Record<string, number>[] = worlds.map((world) => metricValues(world));
    return Object.keys(old).some(
      (id) => metrics.test(id) && id in current && !Object.is(old[id], current[id]),
    );
  });
}

const coincidences: string[] = [];

it.each(choices)('$example with the $family $id', async ({ document, family, id }) => {
  const seconds = document.view.duration ?? SECONDS;
  const state = { ...stateOf(document), horizon: seconds };
  const restart = await planChoice(state, family, id, { ...scenarioService, ...editor });
  const revised = reviseForRestart(state, restart.scenario, restart).document;
  const [before, after] = [document.scenario, revised.scenario];
  const notice = restart.report?.lines.join(' ') ?? '';
  expect(after[family]?.id).toBe(id);

  for (const other of single) if (other !== family) expect(after[other]?.id).toBe(before[other]?.id);
  for (const { path, text } of scenarioDifferences(catalog, after, before))
    if (!path.startsWith(family)) expect(notice).toContain(text);

  const world = openWorld(after);
  if (world.n !== openWorld(before).n) expect(notice).toContain(countAgents(world.n));

  const axis = await axisOf(document);
  if (axis !== undefined && axis !== (await axisOf(revised)))
    expect(notice).toContain('can no longer be varied');

  const changes = (metrics: RegExp): boolean =>
    runsOf(revised).some((run) => {
      const earlier = runsOf(document).find(({ design }) => design === run.design);
      return earlier !== undefined && differ(earlier, run, seconds, metrics);
    });
  // A declared reason must be true. A fault's own metrics describe the graph, whether or not the agents use it.
  if (/No effect(:| until)/.test(notice)) expect(changes(/^(?!faults)/)).toBe(false);
  else if (!/No effect in|Carries nothing|the same links/.test(notice)) expect(changes(/./)).toBe(true);
  if (notice.includes('acts exactly like')) coincidences.push(`${document.example}: ${notice}`);

  const reopened = loadText(encodeFile(revised), 'saved.json').document;
  expect(headingOf(catalog, reopened)).toEqual(headingOf(catalog, revised));
});

it('has the modules’ own reason for nearly all choices without an effect', () => {
  expect(coincidences.length, coincidences.join('\n')).toBeLessThan(CHOICES / 20);
});
