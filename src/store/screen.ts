import type { Point } from '../questions/point.ts';
import type { Question } from '../questions/question.ts';
import { watchedPatch, worldOf } from '../questions/world.ts';
import type { Logs } from '../worker/logs.ts';
import type { Runs, Watching } from '../worker/runs.ts';
import type { Studies } from '../worker/studies.ts';
import {
  ALONE,
  hastyStudyOf,
  keyOf,
  type Ready,
  rowsOf,
  sidesLeft,
  withPoint,
  withReady,
} from './answers.ts';
import { filmOf } from './film.ts';
import { type Notices, tell, untell } from './notices.ts';
import { areBeside, handOf, type Page, type PageStore, RECORDED, runsOf, watchedOf } from './page.ts';
import { inPlainWords } from './plainWords.ts';

/** How long somebody waits without being told. */
const PATIENCE_MS = 500;

export interface Engine {
  runs: Runs;
  studies: Studies;
  logs: Logs;
  /** Curves that were measured beforehand, by the same command that anyone can run. */
  ready(question: Question): Promise<Ready | null>;
}

/** Brings to the screen what its state asks for: the runs, and the points of curve and map. */
export class Screen {
  private readonly store: PageStore;
  private readonly engine: Engine;
  private readonly notices: Notices;
  private recording = new AbortController();
  checking = new AbortController();
  private asking = new AbortController();

  constructor(store: PageStore, engine: Engine, notices: Notices) {
    this.store = store;
    this.engine = engine;
    this.notices = notices;
  }

  private get page(): Page {
    return this.store.getState();
  }

  /** What was measured beforehand comes first, then what is not known yet. */
  async bring(question: Question): Promise<void> {
    const { setting } = this.page;
    const isKnown = this.page.answers.size > 0;
    const ready = isKnown ? null : await this.engine.ready(question).catch(() => null);
    if (this.page.question !== question) return;
    if (ready) this.store.setState(withReady(this.page, ready));
    const { stage, films } = this.page;
    // The run with which the page begins is there already.
    const isThere = stage === 'ask' && this.page.setting === setting && films[watchedOf(this.page)];
    if (!isThere) void this.watch();
    void this.measure();
  }

  /** Records the runs on screen: the one in hand first. The last good picture stays until then. */
  async watch(): Promise<void> {
    this.recording.abort();
    untell(this.notices, 'busy');
    this.recording = new AbortController();
    const { signal } = this.recording;
    const { question, setting, scale, seed, deeds } = this.page;
    if (question.recording !== undefined) return this.read(question.recording);
    const hand = handOf(this.page);
    const isMany = scale === 'run' || areBeside(this.page);
    const others = isMany ? runsOf(this.page).filter((id) => id !== hand) : [];
    for (const id of [hand, ...others]) {
      const own =
        id === ALONE && question.axis.alone
          ? { ...setting, at: question.axis.alone.at }
          : { ...setting, side: id };
      try {
        const patch = watchedPatch(question, own, seed);
        const { agents } = worldOf(question, own);
        // Links and messages are those of the run in hand; agents are the same everywhere.
        const known = deeds.filter(({ agent }) => (agent === undefined ? id === hand : agent < agents));
        const run = await this.patiently(
          signal,
          () => this.stop(),
          (watching) =>
            this.engine.runs.record(question.world, patch, known, question.view.seconds, watching),
        );
        if (signal.aborted) return;
        this.store.setState({ films: { ...this.page.films, [id]: filmOf(run) } });
      } catch (error) {
        if (signal.aborted) return;
        // A hand that this world has no place for, from an address: the run goes on without it.
        if (deeds.length > 0 && error instanceof Error && error.message.startsWith('command')) {
          const trouble = 'What was done here by hand cannot be done in this world, and was left out.';
          return this.store.setState({ deeds: [], fork: null, trouble });
        }
        await this.tellTrouble(error);
        return;
      }
    }
  }

  /** The engine's runs for an address that is opened: its check can be stopped, and then be made `again`. */
  checker(again: () => void): Runs {
    const { runs } = this.engine;
    this.checking.abort();
    const checking = (this.checking = new AbortController());
    const act = (): void => {
      untell(this.notices, 'back');
      again();
    };
    const stop = (): void => {
      checking.abort();
      tell(this.notices, 'back', { text: '', deed: 'Open it after all', act });
    };
    return {
      ...runs,
      problems: (world, patch) =>
        this.patiently(checking.signal, stop, (watching) => runs.problems(world, patch, watching)),
    };
  }

  private stop(): void {
    this.recording.abort();
    this.asking.abort();
    const act = (): void => void Promise.all([this.watch(), this.measure()]);
    tell(this.notices, 'busy', { text: 'Stopped.', deed: 'Go on', act });
  }

  /** Does what may take long: after half a second it says how far it has come, and can be stopped. The last good picture stays. */
  private async patiently<R>(
    signal: AbortSignal,
    stop: () => void,
    work: (watching: Watching) => Promise<R>,
  ): Promise<R> {
    const say = (text: string): void => tell(this.notices, 'busy', { text, deed: 'Stop', act: stop });
    let isLong = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const notYet = (): void => {
      isLong = true;
      say('Building this world …');
    };
    const done = (): void => {
      clearTimeout(timer);
      untell(this.notices, 'busy');
    };
    signal.addEventListener('abort', done, { once: true });
    const onProgress = (share: number): void => {
      if (signal.aborted) return;
      // Told first when the thread is there and begins.
      timer ??= setTimeout(notYet, PATIENCE_MS);
      if (isLong && share > 0) say(`This run is long: ${Math.round(100 * share)} % …`);
    };
    try {
      return await work({ signal, onProgress });
    } finally {
      if (!signal.aborted) done();
    }
  }

  private async tellTrouble(thrown: unknown): Promise<void> {
    const message = thrown instanceof Error ? thrown.message : String(thrown);
    const { question, setting } = this.page;
    let trouble = message;
    try {
      trouble = inPlainWords(message, await this.engine.runs.describe(), worldOf(question, setting));
    } catch {
      // Without the engine's words there are still its own.
    }
    // By then somebody may have turned to another world.
    if (this.page.setting === setting) this.store.setState({ trouble });
  }

  /** Shows the log that comes with a question, unless somebody has opened another. */
  private async read(name: string): Promise<void> {
    const { question, films } = this.page;
    if (films[RECORDED]) return;
    const opened = await this.engine.logs.shipped(name);
    if (this.page.question !== question || this.page.films[RECORDED]) return;
    this.store.setState(
      opened.ok ? { films: { [RECORDED]: filmOf(opened.run) } } : { trouble: opened.message },
    );
  }

  /** Measures the curve on screen, and the rows of the map when it is unfolded. */
  async measure(): Promise<void> {
    this.asking.abort();
    this.asking = new AbortController();
    const { signal } = this.asking;
    const { question, setting, scale, rowsBy } = this.page;
    const wanted = [setting, ...(scale === 'map' ? rowsOf(question, setting, rowsBy) : [])];
    for (const place of wanted) {
      const key = keyOf(place);
      const sides = sidesLeft(question, this.page.answers.get(key) ?? []);
      if (sides.length === 0) continue;
      const take = (point: Point): void => {
        const answers = new Map(this.page.answers);
        answers.set(key, withPoint(answers.get(key) ?? [], point));
        this.store.setState({ answers });
      };
      const inHand = () => ({ at: this.page.setting.at, side: this.page.setting.side });
      try {
        const study = hastyStudyOf({ ...question, sides }, place);
        await this.engine.studies.ask(study, inHand, take as never, signal);
      } catch (error) {
        if (!signal.aborted) await this.tellTrouble(error);
        return;
      }
      if (signal.aborted) return;
      const answers = new Map(this.page.answers);
      const points = answers.get(key) ?? [];
      answers.set(
        key,
        points.map((point) => ({ ...point, isEnough: true })),
      );
      this.store.setState({ answers });
    }
  }
}
