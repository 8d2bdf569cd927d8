/**
 * What remains of a page when the user chooses another module. Its names, stops, switches and rows stay with the
 * parameters that remain, and its heading stays while the runs have the same goal. An example's headline, notes and Try
 * were written for its own modules, so they wait until those are back.
 */
import type { DisplaySettings, NamedSwitch, Obstacle } from '../content/schema/display.ts';
import type { PlaygroundDocument } from '../content/schema/document.ts';
import { rowIds } from '../content/schema/rows.ts';
import { finderOf } from '../engine/contract/description.ts';
import type { Scenario, SingleFamily } from '../engine/contract/scenario.ts';
import { checkValue } from '../engine/contract/values.ts';
import { runsOf } from './designs.ts';
import { counterpart } from './differences.ts';
import { exampleOf } from './links/exampleLink.ts';
import {
  agentLimit,
  type Catalog,
  findParameter,
  isListFamily,
  isSameParam,
  modulesOf,
  ownerOf,
} from './parameters.ts';
import { controlsOf, hasChart, mainFamilyOf } from './presentation.ts';
import { findLeftExample, keepsListedModules, keepsModules, reviseControls } from './revise.ts';
import { reviseDisplay } from './rewiring.ts';
import { fitsScenario } from './rows.ts';
import { keepsMeasure } from './start.ts';

/** The page as it was arranged for one scenario, and the scenario that it must now show. */
interface Move {
  catalog: Catalog;
  before: Scenario;
  after: Scenario;
}

const isReplaced = ({ before, after }: Move, family: SingleFamily): boolean =>
  before[family]?.id !== after[family]?.id;

/** Where a parameter is now, or undefined if it has gone. A fault's parameters move up when an earlier one is removed. */
function followPath({ catalog, before, after }: Move, path: string): string | undefined {
  if (path === 'agents') return path;
  const owner = modulesOf(catalog, before).find((one) => one.path === ownerOf(path));
  if (!owner) return undefined;
  const place = isListFamily(owner.family) ? counterpart(owner, modulesOf(catalog, after))?.path : owner.path;
  const moved = place && path.replace(owner.path, place);
  const param = moved ? findParameter(catalog, after, moved)?.param : undefined;
  return param && isSameParam(param, findParameter(catalog, before, path)?.param) ? moved : undefined;
}

function followSetting<Setting extends { path: string }>(move: Move, one?: Setting): Setting | undefined {
  const path = one && followPath(move, one.path);
  return one && path ? { ...one, path } : undefined;
}

/** Keys that name no parameter, as those of metrics do, stay only if `keepsOthers`. */
function followKeys<Entry>(
  move: Move,
  byPath: Readonly<Record<string, Entry>> | undefined,
  keepsOthers = false,
): Record<string, Entry> | undefined {
  const entries = Object.entries(byPath ?? {}).flatMap(([key, entry]) => {
    const isOther = !findParameter(move.catalog, move.before, key);
    const path = isOther && keepsOthers ? key : followPath(move, key);
    return path ? [[path, entry] as const] : [];
  });
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}

function followStops(move: Move, { sliderStops }: DisplaySettings): DisplaySettings['sliderStops'] {
  const { catalog, after } = move;
  const limit = Math.max(after.agents, agentLimit(finderOf(catalog), after));
  const entries = Object.entries(followKeys(move, sliderStops) ?? {}).flatMap(([path, stops]) => {
    const param = findParameter(catalog, after, path)?.param;
    const valid = stops.filter((stop) =>
      path === 'agents' ? stop <= limit : param && checkValue(param, stop, path) === null,
    );
    return valid.length > 1 ? [[path, valid] as const] : [];
  });
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}

function followObstacles(move: Move, { obstacles = [] }: DisplaySettings): Obstacle[] | undefined {
  function followSwitch<Switch extends NamedSwitch>(one?: Switch): Switch | undefined {
    const moved = followSetting(move, one);
    return moved && isReplaced(move, 'environment') ? { ...moved, action: undefined } : moved;
  }
  const kept = obstacles.flatMap((obstacle) => {
    const moved = followSwitch(obstacle);
    const [remedy, amount] = [followSwitch(obstacle.remedy), followSetting(move, obstacle.amount)];
    return moved ? { ...moved, remedy, amount } : [];
  });
  return kept.length > 0 ? kept : undefined;
}

/** The settings that are about a page's goal, without those of the metrics and the main module that have gone. */
function followGoal(move: Move, display: DisplaySettings): DisplaySettings {
  const isMeasured = (metric: string): boolean => hasChart(move.catalog, move.after, metric);
  const { mainFigure, figures, tally } = display;
  return {
    ...display,
    mainFigure: mainFigure && isMeasured(mainFigure) ? mainFigure : undefined,
    figures: figures?.filter(isMeasured),
    tally: tally && [tally.count, tally.of].every(isMeasured) ? tally : undefined,
    ...(isReplaced(move, mainFamilyOf(move.after)) && { runNotes: undefined, pictures: undefined }),
  };
}

function followDisplay(move: Move, display: DisplaySettings, keepsGoal: boolean): DisplaySettings {
  // A row's limit outlasts its buttons.
  const rows = display.rows?.filter((row) => row.limit ?? fitsScenario(move.catalog, move.after, row));
  return {
    ...(keepsGoal && followGoal(move, display)),
    formerExample: undefined,
    labels: followKeys(move, display.labels, keepsGoal),
    sliderRanges: followKeys(move, display.sliderRanges),
    sliderStops: followStops(move, display),
    obstacles: followObstacles(move, display),
    rows: rows?.length ? rows : undefined,
    buildsDesign: rows?.length ? display.buildsDesign : undefined,
    drawing: display.drawing && followPath(move, display.drawing),
  };
}

/** An example's heading. A replaced module's summary takes the place of a description that was about it. */
function followHeading(move: Move, page: PlaygroundDocument): DisplaySettings['formerExample'] {
  const example = exampleOf({ ...page, display: undefined });
  const heading = page.display?.formerExample ?? example;
  const { asksAbout, describes = [mainFamilyOf(move.after)] } = example ?? {};
  const isNew = (family: SingleFamily): boolean =>
    runsOf(page).every(({ scenario }) => scenario[family]?.id !== move.after[family]?.id);
  if (!heading || (asksAbout && isReplaced(move, asksAbout))) return undefined;
  const described = describes.find((family) => isReplaced(move, family) || isNew(family));
  const module = modulesOf(move.catalog, move.after).find(({ family }) => family === described);
  return { question: heading.question, description: module?.description.summary ?? heading.description };
}

const withoutEmpty = (display: DisplaySettings): DisplaySettings | undefined => {
  const entries = Object.entries(display).filter(([, value]) => value !== undefined);
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
};

/**
 * The page from which to take what applies. It is the one that was `opened`, so that a switch returns with its module.
 * If a link or a reload opened it with other modules, the example's own bring back the example.
 */
function findPage(
  opened: PlaygroundDocument,
  document: PlaygroundDocument,
  after: Scenario,
): PlaygroundDocument {
  if (document.example === undefined || document.example !== opened.example) return document;
  const left = findLeftExample(opened);
  return left && keepsModules(left, after) ? left : opened;
}

/** Gives `revised`, which is `document` with another module, as much of its page as still applies. */
export function keepPage(
  catalog: Catalog,
  opened: PlaygroundDocument,
  document: PlaygroundDocument,
  revised: PlaygroundDocument,
): PlaygroundDocument {
  const after = revised.scenario;
  const page = findPage(opened, document, after);
  if (keepsModules(document, after) && (exampleOf(document) || !keepsModules(page, after))) return revised;
  if (keepsModules(page, after)) {
    const controls = [...new Set([...reviseControls(catalog, page, after)])];
    const display = reviseDisplay(catalog, page, after);
    return { ...revised, example: page.example, display, view: { ...revised.view, controls } };
  }

  const move = { catalog, before: page.scenario, after };
  const keepsGoal = keepsMeasure(catalog, page.scenario, after);
  const keepsHeading = keepsGoal && keepsListedModules(page.scenario, after);
  const formerExample = keepsHeading ? followHeading(move, page) : undefined;
  const display = withoutEmpty({ ...followDisplay(move, page.display ?? {}, keepsGoal), formerExample });
  const rows = controlsOf(catalog, document).filter((id) => rowIds(display).includes(id));
  const controls = [...new Set([...controlsOf(catalog, revised), ...rows])];
  // Nothing says what a file's title is about, so it is taken to be about the main module.
  const { title } = document.scenario;
  const keepsTitle = title !== undefined && keepsHeading && !isReplaced(move, mainFamilyOf(after));
  return {
    ...revised,
    ...(formerExample && { example: page.example }),
    ...(display && { display }),
    ...(keepsTitle && { scenario: { ...after, title } }),
    view: { ...revised.view, controls },
  };
}
