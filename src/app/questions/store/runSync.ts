import type { ViewSettings } from '../../../content/documents/document.ts';
import { cacheKey } from '../../../content/documents/longTexts.ts';
import type { DesignAction } from '../../../content/documents/questionLink.ts';
import { errorText } from '../../../engine/contract/values.ts';
import { commandsWithout } from '../../playground/store/differences.ts';
import { followCommands } from '../../playground/store/linkedRuns.ts';
import { isSameValue } from '../../playground/store/parameters.ts';
import type { PlaygroundState } from '../../playground/store/state.ts';
import { prefersReducedMotion } from '../../common/store/motion.ts';
import { hasChanges } from './changes.ts';
import { type PageState, type QuestionModel, seedOf } from './model.ts';
import { findChart, orderedDesigns, runDocument } from './runDocument.ts';

/** Every design, or only the selected one. */
export type RunScope = 'all' | 'selected';

/**
 * The seconds over which charts average. At first 0, which means since the start, because the answer compares whole
 * runs. Once the reader changes or charts something else, undefined: the usual trailing window shows that better.
 */
function defaultWindow({
  question,
  setting,
  commands,
  designActions = [],
  metric,
}: PageState): number | undefined {
  const isUnchanged = commands.length + designActions.length === 0 && !hasChanges(setting);
  const chartsAnswerMetric = !metric && !question.run.chart;
  // A trailing window holds too few of a team's tasks for a mean.
  const hasFewSamples = question.scenario.environment.id === 'tasks';
  return (isUnchanged || hasFewSamples) && chartsAnswerMetric ? 0 : undefined;
}

/**
 * Keeps a question and its Playground in sync. The question's setting opens the runs, and the reader's actions and
 * first chart are copied back into the question's state.
 */
export class RunSync {
  private readonly model: QuestionModel;
  private request = new AbortController();
  /** While runs open, the Playground's changes are not the reader's, and are not copied back. */
  private isOpening = false;
  /** What the Playground was last opened with, and the view settings that the question chose for it. */
  private opened: { scenarioKey: string; designsKey: string; defaults: ViewSettings } | null = null;

  constructor(model: QuestionModel) {
    this.model = model;
  }

  /** Shows the question's runs until the returned function is called. The old picture stays until new runs are ready. */
  show(scope: RunScope): () => void {
    const { store, playground } = this.model;
    const keyOf = (state: PageState) =>
      cacheKey([
        state.question.scenario,
        orderedDesigns(state).map(({ id }) => id),
        state.setting,
        seedOf(state),
        state.commands,
        state.designActions ?? [],
      ]);
    const subscriptions = [
      store.subscribe((state, before) => keyOf(state) !== keyOf(before) && void this.open(scope)),
      playground.store.subscribe((state, before) => this.followPlayground(state, before)),
    ];
    void this.open(scope);
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe();
      this.request.abort();
    };
  }

  close(): void {
    this.opened = null;
    this.model.playground.close();
  }

  /** The commands of the compared runs that they have not taken over from the selected one. */
  private get designActions(): readonly DesignAction[] {
    const { state, playground } = this.model;
    const { catalog, document } = playground.state;
    if (document.pinned.length === 0) return state.designActions ?? [];
    const pinned = document.pinned.map((run) => ({ ...run, commands: [] }));
    const followed = followCommands(catalog, { ...document, commands: [], pinned }, document.commands);
    return orderedDesigns(state)
      .slice(1, 1 + pinned.length)
      .flatMap(({ id }, run) =>
        commandsWithout(document.pinned[run].commands, followed[run].commands).map((command) => ({
          design: id,
          command,
        })),
      )
      .sort((a, b) => a.command.time - b.command.time);
  }

  private followPlayground({ document }: PlaygroundState, before: PlaygroundState): void {
    const { model } = this;
    if (this.isOpening) return;
    const [chart] = document.view.charts ?? [];
    if (chart !== before.document.view.charts?.[0]) model.update({ metric: chart });
    const [now, earlier] = [document, before.document].map((one) =>
      [one, ...one.pinned].flatMap((run) => run.commands),
    );
    if (isSameValue(now, earlier)) return;
    // An action can change the default window. The charts follow it, unless the reader has chosen a window.
    const hadDefaultWindow = document.view.window === defaultWindow(model.state);
    model.update({ commands: document.commands, designActions: this.designActions });
    if (!hadDefaultWindow || !this.opened) return;
    this.opened.defaults.window = defaultWindow(model.state);
    model.playground.setView({ window: this.opened.defaults.window });
  }

  /** The view settings that the reader has changed. They outlast a change of scenario. */
  private get chosenView(): ViewSettings {
    const { opened } = this;
    if (!opened) return {};
    const { view } = this.model.playground.state.document;
    const defaults = new Map(Object.entries(opened.defaults));
    return Object.fromEntries(
      Object.entries(view).filter(([key, value]) => !isSameValue(value, defaults.get(key))),
    );
  }

  /** Replaces the first chart with the one that the question's link names, if the run has it. */
  private showFirstChart(name: string): void {
    const { playground } = this.model;
    const recording = playground.state.session?.data.recording;
    const chart = recording && findChart(recording, name);
    const [, ...others] = playground.state.document.view.charts ?? [];
    if (chart) playground.setView({ charts: [chart, ...others] });
  }

  /** Opens the runs of the question's present setting, unless they are on screen already. */
  private async open(scope: RunScope): Promise<void> {
    const { model, opened } = this;
    const { state, playground } = model;
    const { setting, commands, designActions = [], metric } = state;
    const designs = orderedDesigns(state).slice(0, scope === 'all' ? undefined : 1);
    const scenarioKey = cacheKey([
      state.question.scenario,
      setting.at,
      setting.values,
      setting.changes,
      seedOf(state),
      state.isRevealed,
    ]);
    const designsKey = designs.map(({ id }) => id).join();
    const isSameScenario = opened?.scenarioKey === scenarioKey;
    const isShown =
      isSameScenario &&
      opened.designsKey === designsKey &&
      isSameValue(commands, playground.state.document.commands) &&
      isSameValue(designActions, this.designActions);
    if (isShown && !this.isOpening) return;

    this.request.abort();
    this.request = new AbortController();
    const { signal } = this.request;
    playground.cancelEdits();
    this.isOpening = true;
    try {
      const document = await runDocument(state, designs);
      if (signal.aborted) return;
      const defaults = { ...document.view, window: defaultWindow(state) };
      const { playing, speed } = playground.clock.status.getState();
      // A change of scenario restarts playback. Another design, view or action continues at the same time.
      await playground.open(
        { ...document, view: { ...defaults, ...this.chosenView, speed } },
        isSameScenario
          ? { undo: false, play: playing, time: playground.clock.time }
          : { undo: false, play: !prefersReducedMotion() },
      );
      if (signal.aborted) return;
      this.opened = { scenarioKey, designsKey, defaults };
      if (metric) this.showFirstChart(metric);
      this.isOpening = false;
    } catch (error) {
      if (signal.aborted) return;
      this.isOpening = false;
      const reason = errorText(error);
      const notice =
        commands.length + designActions.length > 0
          ? `The manual actions do not apply to this run and were removed: ${reason}`
          : reason;
      model.update({ notice, commands: [], designActions: [] });
    }
  }
}
