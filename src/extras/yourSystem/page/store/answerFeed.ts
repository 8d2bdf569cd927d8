/** Keeps a process's finding, curve and changes in step with its settings. All their points come from the one store. */
import type { Study } from '../../../../analysis/studies/study.ts';
import type { Sample } from '../../../../analysis/studies/sweep/sweep.ts';
import type { System } from '../../../../content/yourSystem/starts.ts';
import { findProcessProblems, hasPrice, type Process } from '../../../../engine/contract/processSteps.ts';
import { errorText } from '../../../../engine/contract/values.ts';
import { withLiveValues } from '../../../../document/parameters.ts';
import { runLabels } from '../../../../document/lineup.ts';
import { splitStudy } from '../../../../findings/points/measurement.ts';
import { chooseAxisEnd, type Line, measureLine, showsFix } from '../../curve.ts';
import { readCost } from '../../cost.ts';
import { findProcess, growsStale, type ProcessFinding } from '../../teamSize.ts';
import { findHelp, type Help } from '../../help.ts';
import {
  compareMeasured,
  type MeasuredFit,
  type MeasuredPoint,
  withoutContradicted,
} from '../../measured.ts';
import { createGauge, type Gauge, readCurvePoint } from '../../points.ts';
import { findSureness } from '../../sureness.ts';
import { FIX_COLOUR } from '../../wording.ts';
import { resultStore } from '../../../../app/results/workers.ts';
import type { PlaygroundController } from '../../../../app/playground/store/controller.ts';
import type { PlaygroundState } from '../../../../app/playground/store/state.ts';
import { shownMeasured, shownSystem, shownView, systemOf } from './editing.ts';
import { hasSteps } from '../../../../document/presentation.ts';

/** Calculated parts arrive together, and are shown in one pass. Others are shown this long after each arrives. */
const SHOW_DELAY_MS = 30;

/** A system on the curve: the visitor's, a kept run, or the fix. */
interface Design extends System {
  label: string;
  colourIndex: number;
  /** Only the visitor's can have been measured. */
  measured?: MeasuredPoint[];
}

export interface Curve {
  end: number;
  /** The visitor's is the first. */
  lines: (Design & Line)[];
  hasFix: boolean;
}

/** Parts that are stale belong to earlier settings, and stay in sight until they are replaced. */
export interface ProcessAnswer {
  system: System;
  measured?: MeasuredPoint[];
  /** The visitor's own point, which comes first. There is none if work grows stale. */
  own?: number;
  /** The same on the curve of costs, if there is a price. */
  ownCost?: number;
  finding?: ProcessFinding;
  /** Of the steps with the visitor's measurements. It arrives with the finding. */
  comparison?: MeasuredFit;
  curve?: Curve;
  help?: Help;
  /** A sentence on how far the named size moves if the times are off. */
  sureness?: string;
  stale: readonly ('finding' | 'curve' | 'help')[];
  /** The visitor's line before the latest change to the steps. */
  earlier?: Curve['lines'][number];
  error?: string;
}

export const isSameProcess = (a: Process, b: Process): boolean => JSON.stringify(a) === JSON.stringify(b);

/** A batch's time and an output cannot share an axis. */
export const hasSameMeasure = (a: Process, b: Process): boolean => a.tasks > 0 === b.tasks > 0;

/** Whether one process is an edit of the other, and not another starting point. */
const isRelated = (a: Process, b: Process): boolean =>
  hasSameMeasure(a, b) && a.steps.some((step) => b.steps.some(({ name }) => name === step.name));

/** The visitor's system, and the kept runs that can share its axes. */
function listDesigns(state: PlaygroundState): Design[] {
  const { catalog, document } = state;
  const own = shownSystem(state);
  const measured = shownMeasured(state);
  const labels =
    document.pinned.length > 0 ? runLabels(catalog, document) : [measured ? 'Your steps' : 'Your system'];
  const kept = document.pinned.flatMap(({ scenario, commands }, index): Design[] => {
    if (!hasSteps(catalog, scenario)) return [];
    const system = systemOf(withLiveValues(scenario, commands));
    const colourIndex = index + 1;
    return hasSameMeasure(system.process, own.process)
      ? [{ ...system, label: labels[colourIndex], colourIndex }]
      : [];
  });
  const { periodSeconds } = (own.process.arrivalsPerHour > 0 ? shownView(state).table : measured) ?? {};
  return [{ ...own, periodSeconds, measured: measured?.points, label: labels[0], colourIndex: 0 }, ...kept];
}

async function measure(study: Study, signal: AbortSignal): Promise<Sample> {
  const [part] = splitStudy(study);
  let result = resultStore.readPart(part);
  if (result.progress < 1 || result.isInterrupted) {
    await resultStore.request([part], 'point', signal);
    result = resultStore.readPart(part);
  }
  signal.throwIfAborted();
  if (result.error) throw new Error(result.error);
  return result.samples[0];
}

class AnswerFeed {
  private readonly controller: PlaygroundController;
  private readonly listeners = new Set<() => void>();
  private shown: ProcessAnswer;
  private latest: ProcessAnswer;
  /** The curve of the latest settings that were not under the finger. */
  private released?: Curve;
  private request = { key: '', work: new AbortController() };
  private showTimer: ReturnType<typeof setTimeout> | undefined;
  private unsubscribe?: () => void;

  constructor(controller: PlaygroundController) {
    this.controller = controller;
    this.latest = { system: shownSystem(controller.state), stale: ['finding', 'curve', 'help'] };
    this.shown = this.latest;
  }

  readonly getSnapshot = (): ProcessAnswer => this.shown;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    this.unsubscribe ??= this.controller.store.subscribe(() => this.follow());
    this.follow();
    return () => {
      this.listeners.delete(listener);
      if (this.listeners.size > 0) return;
      this.unsubscribe?.();
      this.unsubscribe = undefined;
      this.request.work.abort();
    };
  };

  private follow(): void {
    const { state } = this.controller;
    if (!hasSteps(state.catalog, state.document.scenario)) return;
    const designs = listDesigns(state);
    // An entry that the engine is about to refuse keeps the last answer.
    if (findProcessProblems(designs[0].process).length > 0) return;
    const isDragging = state.dragged !== null;
    const key = JSON.stringify([designs, isDragging]);
    if (key === this.request.key && !this.request.work.signal.aborted) return;
    this.request.work.abort();
    this.request = { key, work: new AbortController() };
    void this.answer(designs, isDragging, this.request.work.signal);
  }

  private show(): void {
    clearTimeout(this.showTimer);
    this.showTimer = undefined;
    this.shown = this.latest;
    for (const listener of this.listeners) listener();
  }

  private record(parts: Partial<ProcessAnswer>): void {
    const stale = this.latest.stale.filter((name) => !(name in parts));
    this.latest = { ...this.latest, stale, ...parts };
    this.showTimer ??= setTimeout(() => this.show(), SHOW_DELAY_MS);
  }

  /** The line that stays behind a changed one. A change of the size alone keeps the one that is there. */
  private findEarlier({ process }: System): ProcessAnswer['earlier'] {
    const before = this.released?.lines[0];
    if (!before || isSameProcess(before.process, process)) return this.latest.earlier;
    return isRelated(before.process, process) ? before : undefined;
  }

  private async measureCurve(
    gauge: Gauge,
    finding: ProcessFinding,
    comparison: MeasuredFit | undefined,
    designs: Design[],
    isDragging: boolean,
  ): Promise<Curve> {
    const { fix, agents, size, process } = finding;
    const present =
      this.released && isRelated(this.released.lines[0].process, process) ? this.released.end : 0;
    const marked = [...designs, comparison?.largest, comparison?.forecast].flatMap(
      (one) => one?.agents ?? [],
    );
    const named = comparison?.standsAlone ? { ...finding, size: 0 } : finding;
    const end = isDragging && present >= agents ? present : chooseAxisEnd(named, marked, present);
    const fixed =
      fix && designs.length === 1 && showsFix(finding) && comparison?.agrees !== false
        ? [{ process: fix.process, agents, label: fix.label, colourIndex: FIX_COLOUR }]
        : [];
    const lines = [...designs, ...fixed].map(async (design) => ({
      ...design,
      ...(await measureLine(gauge, design, end, size)),
    }));
    return { end, lines: await Promise.all(lines), hasFix: fixed.length > 0 };
  }

  private async answer(designs: Design[], isDragging: boolean, signal: AbortSignal): Promise<void> {
    const [{ process, agents, periodSeconds, measured }] = designs;
    const system = { process, agents, periodSeconds };
    const gauge = createGauge((study) => measure(study, signal));
    const record = (parts: Partial<ProcessAnswer>): void => {
      signal.throwIfAborted();
      this.record(parts);
    };
    const earlier = this.findEarlier(system);
    record({
      system,
      measured,
      earlier,
      own: undefined,
      ownCost: undefined,
      sureness: undefined,
      error: undefined,
      stale: ['finding', 'curve', 'help'],
    });
    try {
      if (!(await growsStale(gauge, system))) {
        record({ own: (await readCurvePoint(gauge, system)).mean });
        if (hasPrice(process)) record({ ownCost: (await readCost(gauge, system)).mean });
      }
      const finding = await findProcess(gauge, system);
      const comparison = measured && (await compareMeasured(gauge, process, measured, periodSeconds));
      record({ finding, comparison });
      const curve = await this.measureCurve(gauge, finding, comparison, designs, isDragging);
      record({ curve });
      if (!isDragging) this.released = curve;
      const help = await findHelp(gauge, finding);
      record({ help: comparison ? withoutContradicted(help, comparison, agents) : help });
      if (!isDragging && comparison?.agrees !== false && !comparison?.turn)
        record({ sureness: await findSureness(gauge, finding) });
    } catch (error) {
      if (signal.aborted) return;
      record({ error: errorText(error) });
    }
    this.show();
  }
}

const feeds = new WeakMap<PlaygroundController, AnswerFeed>();

export function answerFeedOf(controller: PlaygroundController): AnswerFeed {
  const feed = feeds.get(controller) ?? new AnswerFeed(controller);
  feeds.set(controller, feed);
  return feed;
}
