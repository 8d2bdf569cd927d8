import { briefly } from './longTexts.ts';
import type { Command } from '../engine/contract/command.ts';
import type { Value } from '../engine/contract/params.ts';
import type { Question } from '../questions/question.ts';
import { guessedSide } from '../questions/words/guessed.ts';
import { pathValue } from '../questions/world.ts';
import type { Notices } from './notices.ts';
import { changedAt, otherWay } from './fork.ts';
import { openingOf } from './opening.ts';
import {
  areBeside,
  asked,
  type DialName,
  type Mark,
  type Page,
  type PageStore,
  pointsNow,
  type Scale,
  turned,
} from './page.ts';
import type { Playhead } from './playhead.ts';
import { type Engine, Screen } from './screen.ts';

/** How long the guessed point is looked at, and how long the point stays at each size on its walk; seconds. */
const LANDED = 2.5;
const STEP = 0.5;

/** All that a person can do to the page. */
export class Controller {
  private readonly store: PageStore;
  private readonly engine: Engine;
  private readonly playhead: Playhead;
  private readonly screen: Screen;
  private walk = 0;
  /** Counts what was opened, so that what comes late is let go. */
  private opening = 0;
  private log = 0;
  private isBeginning = false;

  constructor(store: PageStore, engine: Engine, playhead: Playhead, notices: Notices) {
    this.store = store;
    this.engine = engine;
    this.playhead = playhead;
    this.screen = new Screen(store, engine, notices);
    store.subscribe((now, before) => {
      // What was measured beforehand is on its way.
      if (this.isBeginning) return;
      const isOther =
        now.setting !== before.setting || now.question !== before.question || now.scale !== before.scale;
      if (isOther || areBeside(now) !== areBeside(before) || now.deeds !== before.deeds)
        void this.screen.watch();
      if (isOther) void this.screen.measure();
    });
  }

  private get page(): Page {
    return this.store.getState();
  }

  /** Opens what an address names: a question from its beginning, or a moment of it. `before` is the door when it was asked for. */
  async start(questions: readonly Question[], hash: string, before = this.page.door): Promise<void> {
    // The first address may be read only after a log was dropped: it does not take its place.
    if (this.opening > 0) this.log += 1;
    const turn = ++this.opening;
    const runs = this.screen.checker(() => void this.start(questions, hash));
    const { question, page } = await openingOf(hash, questions, runs);
    // Who goes on before it is there wants the later one.
    if (turn !== this.opening) return;
    // A door that somebody has opened meanwhile stays open.
    const { door } = this.page;
    this.begin(question, door === before ? page : { ...page, door });
  }

  /** Asks a question from its beginning. */
  open(question: Question, page: Partial<Page> = {}): void {
    this.screen.checking.abort();
    this.opening += 1;
    this.log += 1;
    this.begin(question, page);
  }

  private begin(question: Question, page: Partial<Page>): void {
    this.walk += 1;
    this.isBeginning = true;
    const { question: now, stage, films, answers, sure, seed, own } = this.page;
    // What is asked already goes on: the run with which the page begins moves before the address has been read.
    const isAsked = question === now && stage === 'ask' && (page.stage ?? 'ask') === 'ask';
    const known = isAsked ? { films, answers, sure, seed } : {};
    this.store.setState({ ...asked(question), own: question.own ?? own, ...known, ...page }, true);
    this.isBeginning = false;
    if (!isAsked) this.playhead.rewind();
    void this.screen.bring(question);
  }

  /** Reads a log of somebody's own team, shows it, and asks what a simulated one like it would do. */
  async openLog(file: Blob, name: string): Promise<void> {
    this.store.setState({ trouble: `Reading ${name} …`, door: null });
    const turn = ++this.log;
    const read = await import('./ownLog.ts').then(
      ({ pageOfLog }) => pageOfLog(this.engine.logs, file, name),
      () => ({ trouble: 'Logs cannot be read without a network yet. Try again when there is one.' }),
    );
    if (turn !== this.log) return;
    if ('trouble' in read) return this.store.setState(read);
    this.opening += 1;
    this.begin(read.question, read.page);
  }

  turn(dial: DialName, value: Value): void {
    const { question, setting, stage } = this.page;
    const next = turned(setting, dial, value);
    if (briefly(next) === briefly(setting)) return;
    const before =
      typeof dial === 'number' && stage === 'open'
        ? {
            name: question.dials[dial].row(setting.dials[dial]).toLowerCase(),
            side: setting.side,
            points: pointsNow(this.page),
          }
        : this.page.before;
    this.store.setState({ setting: next, before, near: null, deeds: [], fork: null, trouble: '' });
  }

  /** A hand on an agent, a link or a message, now. The run goes another way from here. */
  act(deed: Omit<Command, 'time'>): void {
    const { time: now, length } = this.playhead;
    // To a millionth: it stands in the address. At its end a run goes no other way any more: it begins anew.
    const time = now < length ? Math.floor(1e6 * now) / 1e6 : 0;
    if (now >= length) this.playhead.rewind();
    this.store.setState(changedAt(this.page, deed, time));
  }

  /** Goes the other way from where the run was changed by hand. */
  goOtherWay(): void {
    this.store.setState(otherWay(this.page));
  }

  show(scale: Scale): void {
    this.store.setState({ scale, door: null });
  }
  /** Follows all runs on screen by something over time; null: by who does what. */
  follow(follow: string | null): void {
    this.store.setState({ follow });
  }
  /** Looks at an agent or a message from near, or no more. */
  look(near: Page['near']): void {
    this.store.setState({ near });
  }
  through(door: Page['door']): void {
    this.store.setState({ door, trouble: '' });
  }
  rows(rowsBy: number): void {
    this.store.setState({ rowsBy });
    void this.screen.measure();
  }

  /** Moves the mark of the guess; the flock under it gathers. */
  guess(mark: Mark): void {
    this.store.setState({ mark });
  }

  /** Sends the team that was guessed, then shows the true curve size by size. */
  async send(): Promise<void> {
    const { question, mark, setting } = this.page;
    if (!mark) return;
    const walk = ++this.walk;
    const side = guessedSide(question, mark);
    this.store.setState({
      stage: 'sent',
      setting: { ...setting, at: question.axis.values[mark.at], side: side ?? setting.side },
    });
    if (this.playhead.isStill) {
      this.rest(mark.at);
      return this.unfold();
    }
    this.playhead.rewind(true);
    // A log has been watched all the while.
    if (question.recording === undefined) await this.playhead.end();
    const stage = async (name: Page['stage'], seconds: number): Promise<boolean> => {
      if (walk !== this.walk) return false;
      this.store.setState({ stage: name });
      await new Promise((done) => {
        setTimeout(done, 1000 * seconds);
      });
      return walk === this.walk;
    };
    if (!(await stage('landed', LANDED))) return;
    for (const at of question.axis.values) {
      this.turn('agents', at);
      if (!(await stage('walk', STEP))) return;
    }
    this.rest(mark.at);
    this.unfold();
  }

  /** Shows everything at once. */
  skip(): void {
    this.walk += 1;
    if (this.page.stage === 'ask') {
      const side = guessedSide(this.page.question);
      if (side !== undefined) this.turn('side', side);
      this.rest();
    }
    this.unfold();
  }

  /** Leaves the point at the size that was guessed, or else where the question wants it looked at. */
  private rest(guessed?: number): void {
    const { axis, guess } = this.page.question;
    const isFree = guessed !== undefined && guess.at === undefined;
    this.turn('agents', isFree ? axis.values[guessed] : (guess.rest ?? axis.values[axis.values.length - 1]));
  }

  private unfold(): void {
    this.store.setState({ stage: 'open', before: null });
    this.playhead.rewind(true);
  }

  /** Answers the second guess: either way the dial is turned, and one alone is looked at. */
  answer(second: 'yes' | 'no'): void {
    const { question } = this.page;
    const { second: ask } = question.guess;
    if (!ask) return;
    this.store.setState({ second });
    this.turnById(ask.dial, ask.to);
    if (question.axis.alone) this.turn('agents', question.axis.alone.at);
    this.playhead.rewind(true);
  }

  /** Takes the second guess back. */
  bringBack(): void {
    const { question } = this.page;
    const { second: ask } = question.guess;
    if (!ask) return;
    const dial = question.dials.find(({ id }) => id === ask.dial);
    if (dial) this.turnById(ask.dial, pathValue(question.world, dial.path));
  }

  private turnById(id: string, value: Value): void {
    this.turn(
      this.page.question.dials.findIndex((dial) => dial.id === id),
      value,
    );
  }
}
