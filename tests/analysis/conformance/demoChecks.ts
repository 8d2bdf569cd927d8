/**
 * What a built-in module needs in order to be shown well. Custom modules work without any of it. A demo is the scenario
 * and view in which a module opens, and a channel is a value that each agent has.
 */
import { findInCatalog } from '../../../src/engine/catalog.ts';
import { type Demo, type DemoFamily, demoFamilies, demoScenario } from '../../../src/engine/contract/demo.ts';
import type { Learner } from '../../../src/engine/contract/learner.ts';
import type { Params, Value } from '../../../src/engine/contract/params.ts';
import type { Layer } from '../../../src/engine/kernel/host/layer.ts';
import { metricReaders } from '../../../src/engine/kernel/outcome.ts';
import type { AnyModule } from '../../../src/engine/kernel/parts.ts';
import { channelReaders } from '../../../src/engine/kernel/recording/descriptions.ts';
import type { World } from '../../../src/engine/kernel/world.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { type ConformanceCheck, expectSame, expectThat } from '../../../src/analysis/conformance/check.ts';

const MAX_TAGLINE_LENGTH = 60;
const CAPITALIZED_WITHOUT_STOP = /^[\p{Lu}\d].*[^.\s]$/u;
const MIN_CONTROLS = 3;
const MAX_CONTROLS = 5;
const MIN_RULES = 2;
/** The theme has no more hues. A channel with more categories names kinds, such as specialties, and not states. */
const MAX_STATES = 11;
/** Words that name a quantity with a dimension. A label that only counts things, such as "Elections", needs no unit. */
const DIMENSION =
  /\b(time|latency|delay|timeout|period|interval|duration|deadline|throughput|bandwidth|memory|price|cost)\b/i;

interface Subject {
  family: DemoFamily;
  module: AnyModule;
  demo: Demo;
  /** Its demo at time 0. */
  open(this: void): World;
}

/** A check of every family. */
const moduleCheck = (says: string, check: (module: AnyModule) => void): ConformanceCheck => ({
  says,
  check: (_family, entry) => check(entry as AnyModule),
});

/** A check of protocols, learners, architectures and environments. The other families have no demos. */
function demoCheck(says: string, check: (subject: Subject) => void): ConformanceCheck {
  return {
    says,
    check(name, entry) {
      const family = demoFamilies.find((one) => one === name);
      if (!family) return;
      const { id, demo } = entry;
      if (!demo)
        throw new Error('demo: nothing; expected the setting and view in which the module is best shown');
      const open = (): World => openWorld(demoScenario(family, id, demo), demo.commands);
      check({ family, module: entry as AnyModule, demo, open });
    },
  };
}

/** Whether the page shows a control for a path such as "protocol.fanout" in this run. */
function hasControl(world: World, path: string): boolean {
  if (path === 'agents') return true;
  const owner = path.slice(0, path.lastIndexOf('.'));
  const key = path.slice(owner.length + 1);
  const module = findOwner(world, owner);
  const param = module?.params[key];
  if (!module || !param || param.superseded) return false;
  // A parameter with `when` is shown only for certain values of another one.
  const { when } = param;
  return !when || when.is.some((value) => value === module.values[when.key]);
}

/** The parameters and values of the module at a path. The topology and the network are not layers. */
function findOwner(
  world: World,
  path: string,
): { params: Params; values: Record<string, Value> } | undefined {
  if (path === 'topology' || path === 'network') {
    const values = world.scenario[path];
    const entry = findInCatalog(path, values.id);
    return entry && { params: entry.params, values };
  }
  const layer = world.layers.find((one) => one.path === path);
  return layer && { params: layer.module.params, values: layer.values as Record<string, Value> };
}

function ownLayer(world: World, family: DemoFamily): Layer {
  const layer = world.layer(family);
  if (!layer) throw new Error(`${family}: not part of its own demo`);
  return layer;
}

export const demoChecks: readonly ConformanceCheck[] = [
  moduleCheck('has a tagline for the menus', ({ demo, listing }) => {
    const tagline = (demo ?? listing)?.tagline ?? 'nothing';
    expectThat(
      tagline.length <= MAX_TAGLINE_LENGTH && CAPITALIZED_WITHOUT_STOP.test(tagline),
      `tagline: ${tagline}; expected at most ${MAX_TAGLINE_LENGTH} characters, a capital first letter and no full stop`,
    );
  }),
  demoCheck('has a demo that runs without warnings', ({ open }) =>
    expectSame(open().warnings, [], 'warnings'),
  ),
  demoCheck('opens on two charts', ({ demo: { view }, open }) => {
    const world = open();
    const metrics = metricReaders(world).map(({ info }) => info.id);
    const channels = channelReaders(world).map(({ info }) => info.id);
    const charts = [...metrics.flatMap((id) => [id, `rate:${id}`]), ...channels.map((id) => `agents:${id}`)];
    const unknown = [...view.charts, view.xAxis].filter((id) => id !== undefined && !charts.includes(id));
    expectSame(unknown, [], 'charts and axes that the demo does not have');
    expectThat(
      view.charts[0] !== view.charts[1],
      `charts: ${view.charts[0]} twice; expected two different ones`,
    );
  }),
  demoCheck('names its main sliders', ({ family, module, demo: { view }, open }) => {
    const { controls } = view;
    expectThat(
      controls.length >= MIN_CONTROLS && controls.length <= MAX_CONTROLS,
      `controls: ${controls.length}; expected ${MIN_CONTROLS} to ${MAX_CONTROLS}`,
    );
    const world = open();
    expectSame(
      controls.filter((path) => !hasControl(world, path)),
      [],
      'controls that the demo does not show',
    );
    const canBeSet = Object.keys(module.params).some((key) => hasControl(world, `${family}.${key}`));
    expectThat(
      !canBeSet || controls.some((path) => path.startsWith(`${family}.`)),
      `controls: ${controls.join(', ')}; expected one of its own parameters among them`,
    );
  }),
  demoCheck(
    'has rules and a glyph if it is a protocol',
    ({ family, module: { rules = {}, glyphs = [] } }) => {
      if (family !== 'protocol') return;
      const count = Object.keys(rules).length;
      expectThat(count >= MIN_RULES, `rules: ${count}; expected at least ${MIN_RULES}`);
      expectThat(glyphs.length > 0, 'glyphs: none; expected at least one');
    },
  ),
  demoCheck('says how it scales', ({ family, module, demo, open }) => {
    const world = open();
    const { values } = ownLayer(world, family);
    const environment = ownLayer(world, 'environment').module.profile;
    // A learner's hook has the most arguments, and the other families ignore the rest.
    const scaling = (module as Learner).scaling?.(
      values as Record<string, Value>,
      world.scenario,
      family,
      environment,
    );
    const { measures = [], refine = {}, sizeless } = scaling ?? {};
    const hasMeasure = demo.view.scaling !== undefined || measures.length > 0;
    const hasRefinement = Object.keys(refine).length > 0;
    expectThat(
      hasMeasure || hasRefinement || sizeless !== undefined,
      'scaling: nothing; expected a measure in `scaling` or in the demo, a refinement of one, or a reason why size means nothing',
    );
  }),
  moduleCheck('has a fixed colour for each state', ({ channels = [] }) => {
    const wrong = channels.filter(
      ({ categories, colours }) =>
        categories && categories.length <= MAX_STATES && colours?.length !== categories.length,
    );
    expectSame(
      wrong.map(({ id }) => id),
      [],
      'channels without one colour for each category',
    );
  }),
  moduleCheck('has units', ({ params, metrics = [] }) => {
    const parameters = Object.entries(params).filter(
      ([key, param]) =>
        param.kind === 'number' &&
        !param.unit &&
        !param.percent &&
        (/seconds$|bytes$/i.test(key) || DIMENSION.test(param.label)),
    );
    expectSame(
      parameters.map(([key]) => key),
      [],
      'parameters without a unit',
    );
    const wrong = metrics.filter(({ label, unit }) => unit === '' && DIMENSION.test(label));
    expectSame(
      wrong.map(({ id }) => id),
      [],
      'metrics without a unit',
    );
  }),
];
