import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { cacheKey } from '../../../../document/links/longTexts.ts';
import shipped from '../../../../content/examples/headlines.json';
import { Listeners } from '../../../session/listeners.ts';
import { afterFirstPicture } from '../../../views/drawing/firstPicture.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { isSameValue } from '../../../../document/parameters.ts';
import { showsCurve } from '../../../../document/presentation.ts';
import type { PlaygroundState } from '../../store/state.ts';
import { hasDefaultSettings, subjectOfHeadline } from '../../../../document/settle.ts';
import { type RunHeadline } from '../../../../findings/headline.ts';

const MAX_REMEMBERED = 100;
const shippedHeadlines: Readonly<Partial<Record<string, RunHeadline>>> = shipped;

export interface ShownHeadline {
  /** Undefined where no finished run is to be had. A paused run is then read at its playhead. */
  headline?: RunHeadline;
  /** True while the headline belongs to earlier settings, or is not complete. */
  isStale: boolean;
  /** From 0 to 1, while that of the new settings is being computed. */
  progress?: number;
}

const notKnown: ShownHeadline = { isStale: true };

const isChanging = ({ draft, edits, dragged }: PlaygroundState): boolean =>
  dragged !== null || draft !== null || edits.some(({ values }) => values);

/** Earlier words stay, dimmed, only while they are about the same kind of system. */
const kindOf = ({ scenario: { environment, learner, protocol } }: PlaygroundDocument): string =>
  [environment, learner, protocol].map((choice) => choice?.id).join();

/** An external store for React that holds a Playground's headline. It computes only while it has a listener. */
export class HeadlineFeed {
  private readonly controller: PlaygroundController;
  private readonly listeners = new Listeners();
  /** By settled document: the headlines from time series, which the store of results does not hold. */
  private readonly remembered = new Map<string, RunHeadline>();
  private shown: ShownHeadline;
  /** The document that `shown` belongs to. Another may be opened while nothing listens. */
  private opened: PlaygroundDocument;
  private kind: string;
  /** Identifies what is shown or being computed. */
  private key = '';
  private computation: AbortController | undefined;
  /** The curve's words, read from the store of results at once. Present once the document has shown a curve. */
  private finding: { headline?: RunHeadline; stop?: () => void } | undefined;
  private listenerCount = 0;

  constructor(controller: PlaygroundController) {
    this.controller = controller;
    this.opened = controller.state.opened;
    this.kind = kindOf(controller.state.document);
    const headline = this.findKnown(this.readSettled());
    this.shown = { headline, isStale: !headline };
  }

  readonly getSnapshot = (): ShownHeadline =>
    this.opened === this.controller.state.opened ? this.shown : notKnown;

  readonly subscribe = (listener: () => void): (() => void) => {
    const subscriptions = [
      this.listeners.subscribe(listener),
      this.controller.store.subscribe(() => this.update()),
    ];
    this.listenerCount += 1;
    this.update();
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe();
      if (--this.listenerCount > 0) return;
      this.stopFinding();
      if (this.shown.isStale) this.cancel();
    };
  };

  /** Like the sliders, the headline leaves out the changes that lie ahead of the playhead. */
  private readSettled(): PlaygroundDocument {
    const { document, appliedCommands } = this.controller.state;
    return subjectOfHeadline(document, document.commands.at(appliedCommands)?.time);
  }

  private findKnown(settled: PlaygroundDocument): RunHeadline | undefined {
    const isDefault = hasDefaultSettings(this.controller.state.catalog, settled);
    return (
      (isDefault ? shippedHeadlines[settled.example ?? ''] : undefined) ??
      this.remembered.get(cacheKey(settled))
    );
  }

  private show(headline: RunHeadline | undefined, isStale: boolean, progress?: number): void {
    const shown = { headline, isStale, progress };
    if (isSameValue(shown, this.shown)) return;
    this.shown = shown;
    this.listeners.notify();
  }

  private async startFinding(): Promise<void> {
    const finding: typeof this.finding = {};
    this.finding = finding;
    await afterFirstPicture();
    const code = await import('./pageRunner.ts').catch(() => undefined);
    if (this.finding !== finding) return;
    finding.stop = code?.watchFinding(this.controller, (headline) => {
      finding.headline = headline;
      this.update();
    });
  }

  private stopFinding(): void {
    this.finding?.stop?.();
    this.finding = undefined;
  }

  private cancel(): void {
    this.computation?.abort();
    this.key = '';
  }

  private update(): void {
    const { state } = this.controller;
    const kind = kindOf(state.document);
    if (state.opened !== this.opened || kind !== this.kind) {
      this.cancel();
      this.opened = state.opened;
      this.kind = kind;
      this.stopFinding();
      this.shown = notKnown;
      this.listeners.notify();
    }
    const hasCurve = showsCurve(state.document);
    if (!this.finding && hasCurve) void this.startFinding();
    const found = hasCurve ? this.finding?.headline : undefined;
    if (found || isChanging(state)) {
      this.cancel();
      return this.show(found ?? this.shown.headline, !found);
    }
    const settled = this.readSettled();
    const key = cacheKey([settled, state.session !== null]);
    if (key === this.key) return;
    this.cancel();
    this.key = key;
    const known = this.findKnown(settled);
    this.show(known ?? this.shown.headline, !known);
    if (!known && state.session) void this.compute(settled);
  }

  private async compute(settled: PlaygroundDocument): Promise<void> {
    const { controller, remembered } = this;
    this.computation = new AbortController();
    const { signal } = this.computation;
    const report = (progress: number): void => {
      if (!signal.aborted) this.show(this.shown.headline, true, progress);
    };
    const preview = (headline: RunHeadline): void => {
      if (!signal.aborted) this.show(headline, true, this.shown.progress);
    };
    async function work(): Promise<RunHeadline | undefined> {
      const code = await import('./pageRunner.ts');
      return signal.aborted
        ? undefined
        : code.computeHeadline(controller, settled, { signal, report, preview });
    }
    const headline = await controller.background.prioritize(work).catch(() => undefined);
    if (signal.aborted) return;
    if (headline && headline.seeds > 1 && !headline.phrase) remembered.set(cacheKey(settled), headline);
    for (const old of [...remembered.keys()].slice(0, -MAX_REMEMBERED)) remembered.delete(old);
    this.show(headline, false);
  }
}

const feeds = new WeakMap<PlaygroundController, HeadlineFeed>();

export function headlineFeedOf(controller: PlaygroundController): HeadlineFeed {
  const feed = feeds.get(controller) ?? new HeadlineFeed(controller);
  feeds.set(controller, feed);
  return feed;
}
