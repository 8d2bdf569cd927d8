/** A visitor's actions on the real controller. Each checks what it promises, and `walk.ts` what must always hold. */
import { expect } from 'vitest';
import { addCommands, applyEdit } from '../../../../src/app/playground/playback/schedule/store/edits.ts';
import { toggleRow } from '../../../../src/app/playground/store/comparing.ts';
import {
  goBackTo,
  removeRun,
  renameRun,
  selectRun,
  setRunParameter,
} from '../../../../src/app/playground/store/pinning.ts';
import type { RunParameter } from '../../../../src/app/playground/store/state.ts';
import { keepRun, showAlone } from '../../../../src/app/playground/store/views.ts';
import { partitionFrom, withAgentName } from '../../../../src/app/session/genericCommands.ts';
import { offerChoices } from '../../../../src/document/choices.ts';
import { explainUnranked } from '../../../../src/document/compareNotes.ts';
import { locateOption, runWithOption } from '../../../../src/document/comparison.ts';
import { locateOrigin, runsOf } from '../../../../src/document/designs.ts';
import { encodeLink } from '../../../../src/document/links/link.ts';
import { loadLink } from '../../../../src/document/links/load.ts';
import { findKnob, tunedId, worksAlone } from '../../../../src/document/options.ts';
import { findParameter, withLiveValues } from '../../../../src/document/parameters.ts';
import { locateEdited } from '../../../../src/document/selectedRun.ts';
import { checkValue, errorText } from '../../../../src/engine/contract/values.ts';
import { setUpScaling } from '../../../../src/findings/points/planning.ts';
import { scenarioService } from '../../../../src/worker/studies/scenarioService.ts';
import { catalog, otherValues } from '../tweaks.ts';
import { haveSameRuns, listDifferences, listValues, lookAlike, type ShownRun } from './screen.ts';
import type { Walk } from './walk.ts';

/** Larger groups only take longer. */
const MAX_AGENTS = 130;

export const pick = <Item>({ random }: Walk, items: readonly Item[]): Item | undefined =>
  items.length > 0 ? random.pick(items) : undefined;

const pickRun = (walk: Walk, fits: (run: ShownRun, position: number) => boolean): number | undefined =>
  pick(
    walk,
    walk.screen.runs.flatMap((run, position) => (fits(run, position) ? position : [])),
  );

export const planCurve = ({ document }: Pick<Walk, 'document'>) =>
  setUpScaling({ ...scenarioService, findTarget: () => 1 }, catalog, document, document.view.duration ?? 10);

async function describeCurve(walk: Walk): Promise<unknown> {
  const { axis, measure, parameter, variants } = await planCurve(walk);
  return [axis, measure.id, parameter.value, variants.map(({ label, along }) => [label, along.scenario])];
}

/** Returns the new value, if the control has another. */
async function move(walk: Walk, control: RunParameter | undefined): Promise<unknown> {
  const { example } = walk;
  if (!control || !findParameter(catalog, example.document.scenario, control.path)) return undefined;
  const { path, param } = control;
  const values = example.document.display?.sliderStops?.[path] ?? otherValues(example, path);
  const value = pick(
    walk,
    values.filter(
      (one) =>
        one !== control.value &&
        checkValue(param, one, path) === null &&
        (path !== 'agents' || Number(one) <= MAX_AGENTS),
    ),
  );
  if (value === undefined) return undefined;
  await walk.perform(`${path} ${String(value)}`, () => setRunParameter(walk.controller, control, value));
  return value;
}

/** The agents that the current run's actions are aimed at, by name where they have one. */
function listTargets({ controller, document }: Walk): unknown[] {
  const names = controller.state.session?.data.recording.names;
  return document.commands.flatMap(({ agent, role, target }) =>
    agent === undefined ? [] : (role ?? (target ? names?.[agent] : agent) ?? 'nobody'),
  );
}

async function resize(walk: Walk): Promise<void> {
  const before = walk.screen;
  const targets = listTargets(walk);
  const size = await move(
    walk,
    before.controls.find(({ path }) => path === 'agents'),
  );
  if (size === undefined) return;
  const { runs } = walk.screen;
  const hasTeam = runs.some((run) => !run.isKept && !worksAlone(catalog, run.settings));
  for (const run of runs) {
    const old = before.runs.find(({ id }) => id === run.id);
    if (!old) continue;
    if (run.actions.length < old.actions.length)
      expect(walk.controller.state.report, `a notice for the action that ${run.label} lost`).not.toBeNull();
    if (hasTeam && !run.isKept && worksAlone(catalog, run.settings))
      expect(run.settings.agents, `the size of ${run.label}`).toBe(old.settings.agents);
  }
  expect(targets, 'the targets of actions').toEqual(expect.arrayContaining(listTargets(walk)));
}

async function toggle(walk: Walk, isTick: boolean): Promise<void> {
  const { document, screen, random } = walk;
  const choices = offerChoices(catalog, document);
  const open = choices.find(({ path }) => path === document.comparison?.path);
  const choice = open && (!isTick || random.chance(0.7)) ? open : pick(walk, choices);
  if (!choice) return;
  const { path } = choice;
  function readRow(id: string) {
    const { scenario, commands } = runWithOption(catalog, walk.document, path, id);
    return withLiveValues(scenario, commands);
  }
  const ids = choice.options.filter(({ isFurther }) => !isFurther).map(({ id }) => id);
  const ticks = choice === open ? runsOf(document).flatMap(({ option }) => option ?? []) : [];
  const shown = [...ticks, ...ids.filter((id) => locateOption(catalog, document, path, id) >= 0)];
  const isOffered = (id: string) =>
    !shown.some((one) => one.split('@')[0] === id) &&
    !explainUnranked(catalog, { path, scenario: readRow(id) }, screen.runs[0].settings);
  const row = pick(walk, isTick ? ids.filter(isOffered) : shown);
  if (row === undefined) return;
  const isNew = isTick && runWithOption(catalog, document, path, row).option !== undefined;
  const tuning = isNew ? pick(walk, findKnob(catalog, readRow(row), path)?.values ?? []) : undefined;
  const id = tuning === undefined ? row : tunedId(row, tuning);

  const rows = ids.map(readRow);
  await walk.perform(`${isTick ? 'tick' : 'untick'} ${path} ${id}`, () =>
    toggleRow(walk.controller, { path }, id).catch((error: unknown) =>
      expect(errorText(error)).toMatch(/^At most|Tick another row first/),
    ),
  );
  if (isNew) walk.noteContrasts(screen.runs[0]);
  for (const [i, one] of ids.entries())
    if (!shown.includes(one) || locateOption(catalog, walk.document, path, one) >= 0)
      expect(listDifferences(rows[i], readRow(one)), `the changes of the row ${one}`).toEqual([]);
}

async function select(walk: Walk, show: typeof selectRun): Promise<void> {
  const { controller, screen } = walk;
  const edited = locateEdited(walk.document);
  const run = pickRun(walk, ({ isKept }, position) => !isKept && position !== edited);
  if (run === undefined) return;
  const curve = await describeCurve(walk);
  await walk.perform(`edit ${screen.runs[run].label}`, () => show(controller, run));
  expect(lookAlike(walk.screen, screen), 'the same runs').toBe(true);
  expect(walk.screen.hasExamplesHeadline).toBe(screen.hasExamplesHeadline);
  expect(await describeCurve(walk)).toEqual(curve);
  if (walk.random.chance(0.7)) return;
  await walk.perform('edit the earlier run again', () => selectRun(controller, edited));
  expect(listValues(walk.screen)).toEqual(listValues(screen));
}

export const actions = {
  async moveSlider(walk: Walk) {
    const sliders = walk.screen.controls.filter(
      ({ path, param }) => path !== 'agents' && ['number', 'toggle'].includes(param.kind),
    );
    await move(walk, pick(walk, sliders));
  },
  resize,
  async play(walk: Walk) {
    const { clock, state } = walk.controller;
    await walk.perform('play', () => clock.seek(clock.time + 0.02 * state.horizon));
  },
  async keep(walk: Walk) {
    if (walk.screen.runs.length < 5) await walk.perform('keep', () => keepRun(walk.controller));
  },
  async goBack(walk: Walk) {
    const run = pickRun(walk, ({ isKept }) => isKept);
    if (run === undefined) return;
    const { label } = walk.screen.runs[run];
    const { scenario, commands } = walk.document.pinned[run - 1];
    const origin = Math.max(0, locateOrigin(walk.document, walk.document.pinned[run - 1]));
    await walk.perform(`go back to ${label}`, () => goBackTo(walk.controller, run));
    expect(
      listDifferences(runsOf(walk.document)[origin].scenario, withLiveValues(scenario, commands)),
    ).toEqual([]);
  },
  edit: (walk: Walk) => select(walk, selectRun),
  showAlone: (walk: Walk) => select(walk, showAlone),
  async rename(walk: Walk) {
    const before = walk.screen;
    const run = before.runs.length > 1 ? pickRun(walk, () => true) : undefined;
    if (run === undefined) return;
    // People name a run after what they see, and that may change later.
    const name = `Step ${walk.log.length} with ${before.runs[run].settings.agents} agents`;
    await walk.perform(`rename ${before.runs[run].label}`, () => renameRun(walk.controller, run, name), {
      typed: { [String(before.runs[run].id)]: name },
    });
    expect(haveSameRuns(walk.screen, before)).toBe(true);
    expect(walk.screen.hasExamplesHeadline).toBe(before.hasExamplesHeadline);
  },
  async remove(walk: Walk) {
    const run = pickRun(walk, (_, position) => position > 0);
    if (run === undefined) return;
    const { id, label } = walk.screen.runs[run];
    await walk.perform(`remove ${label}`, () => removeRun(walk.controller, run), { removed: id });
  },
  tick: (walk: Walk) => toggle(walk, true),
  untick: (walk: Walk) => toggle(walk, false),
  async chooseAxis(walk: Walk) {
    const { controls, runs } = walk.screen;
    const against = pick(
      walk,
      controls.filter(({ param, run }) => param.kind === 'number' && run === 0),
    )?.path;
    if (!against) return;
    await walk.perform(`plot against ${against}`, () =>
      walk.controller.setScaling({ against, from: undefined, to: undefined }),
    );
    const { variants, gaps } = await planCurve(walk);
    for (const [position, run] of runs.entries()) {
      const isOnOtherLine = runs.some(
        (other) =>
          other !== run && listDifferences(other.settings, run.settings).every((one) => one === against),
      );
      if (run.isKept || isOnOtherLine || gaps.omitted > 0) continue;
      const line = variants.find(({ index }) => index === position);
      expect(line, `the line of ${run.label}`).toBeDefined();
      // A name that is made from the settings may be false along the axis, and a single line needs none.
      const isFromSettings = walk.example.nameRun !== undefined || /\d/.test(run.label);
      if (variants.length > 1 && !isFromSettings) expect(line?.label).toBe(run.label);
    }
  },
  async scheduleFault(walk: Walk) {
    const { random, controller } = walk;
    const { session, horizon } = controller.state;
    if (!session) return;
    const { n, recording } = session.data;
    const agent = random.below(n);
    const action = n < 3 || random.chance(0.7) ? ({ do: 'crash', agent } as const) : partitionFrom(n, agent);
    if (!recording.actions.includes(action.do)) return;
    const command = { ...withAgentName(recording, action), time: (0.5 + random.uniform() / 4) * horizon };
    await walk.perform(`${action.do} ${agent}`, () => applyEdit(controller, addCommands([command])));
  },
  undo: (walk: Walk) => walk.undo(),
  async reopenLink(walk: Walk) {
    const { controller, screen } = walk;
    const { document, notices } = loadLink(encodeLink(walk.document));
    expect(notices).toEqual([]);
    await walk.perform('reopen the link', () => controller.open(document, { time: controller.clock.time }));
    expect(lookAlike(walk.screen, screen), 'the same runs').toBe(true);
    expect(listValues(walk.screen)).toEqual(listValues(screen));
    expect(walk.screen.hasExamplesHeadline).toBe(screen.hasExamplesHeadline);
  },
};
