import { update } from 'idb-keyval';
import { firstOwn, type Own } from '../questions/own.ts';
import type { Question } from '../questions/question.ts';
import { LINK_AT_MOST, longTextsIn } from './longTexts.ts';
import { addressOf } from './address.ts';
import { keepTexts, kept } from './keptTexts.ts';
import type { Controller } from './controller.ts';
import { type Notices, tell, untell } from './notices.ts';
import type { Mark, Page, PageStore } from './page.ts';
import type { Playhead } from './playhead.ts';

/** Where somebody was: the address, and what no address says. */
interface Place extends Pick<Page, 'stage' | 'second' | 'mark' | 'door'> {
  /** Of any length. */
  address: string;
  time: number;
  playing: boolean;
}

interface Kept {
  /** One a question, the latest first. */
  places: readonly Place[];
  own?: Own;
}

/** Its name in the browser's database. */
const NAME = 'work';
/** Browsers that keep nothing may never answer. */
const PATIENCE_MS = 2000;
/** How long the way back is offered. */
const OFFERED_MS = 180_000;

/** The address as it is shown: a world too long for one is named as what is kept here. */
export function shownAddress(page: Page): string {
  const address = addressOf(page);
  return address.length > LINK_AT_MOST ? `${page.question.id}?kept` : address;
}

/** Whether its address says too little to another browser. */
export const isTooLong = (page: Page): boolean =>
  longTextsIn(page.setting.changes).length > 0 || addressOf(page).length > LINK_AT_MOST;

const shown = ({ address }: Place): string =>
  address.length > LINK_AT_MOST ? `${questionOf(address)}?kept` : address;
/** The id of its question. */
export const questionOf = (address: string): string => address.split('?', 1)[0];

/** What was kept by another release may have another shape. */
const isPlace = (one: Partial<Place> | null): one is Place =>
  typeof one?.address === 'string' && typeof one.time === 'number' && (one.mark === null || isMark(one.mark));
const isMark = (mark?: Partial<Mark>): boolean =>
  typeof mark?.at === 'number' && typeof mark.value === 'number';

/** Keeps what somebody does as it is done, brings it back when the page is loaded again, and offers it where an address leads elsewhere. */
export class Work {
  private readonly store: PageStore;
  private readonly playhead: Playhead;
  private readonly controller: Controller;
  private readonly notices: Notices;
  private readonly questionsFor: (hash: string) => Promise<readonly Question[]>;
  /** What stands there as it was opened or kept; null while a page opens. */
  private known: string | null = null;
  private isWriting = false;

  constructor(
    desk: { store: PageStore; playhead: Playhead; controller: Controller; notices: Notices },
    questionsFor: (hash: string) => Promise<readonly Question[]>,
  ) {
    ({
      store: this.store,
      playhead: this.playhead,
      controller: this.controller,
      notices: this.notices,
    } = desk);
    this.questionsFor = questionsFor;
    this.store.subscribe(() => void this.keep());
  }

  /** Opens an address, as somebody left it if it is where they were. */
  async open(hash: string): Promise<void> {
    this.known = null;
    const { door } = this.store.getState();
    untell(this.notices, 'back');
    const reading = keptHere();
    // What an address says does not wait for the browser's database; what is too long for one stands there alone.
    const isSaid = !hash.endsWith('?kept');
    if (isSaid) await this.begin(hash, door);
    const { places, own } = await reading;
    if (own) this.recall(own);
    const same = places.find((place) => `#${shown(place)}` === hash);
    if (same) return isSaid ? this.resume(same, door) : this.goTo(same, door);
    if (!isSaid) await this.begin(hash, door);
    const [latest] = places;
    if (!latest) return;
    tell(this.notices, 'back', {
      ...{ text: '', deed: 'Go back to where I was' },
      act: () => void this.goTo(latest),
    });
    setTimeout(() => untell(this.notices, 'back'), OFFERED_MS);
  }

  private async begin(hash: string, before: Page['door']): Promise<void> {
    await this.start(hash, before);
    const page = this.store.getState();
    // What an address cannot hold is nowhere else.
    this.opened(isTooLong(page) ? '' : doneIn(page));
    void this.keep();
  }

  /** What was said of one's own team on another day is no work of today. */
  private recall(own: Own): void {
    const { known } = this;
    this.known = null;
    // Another release may have asked for less.
    this.store.setState({ own: { ...firstOwn, ...own } });
    this.known = known && doneIn(this.store.getState());
  }

  get isOpening(): boolean {
    return this.known === null;
  }

  /** From here on what is done is kept; whoever names the page looks at it again. */
  private opened(known: string): void {
    this.known = known;
    this.store.setState({});
  }

  private async start(hash: string, before: Page['door']): Promise<void> {
    const questions = await this.questionsFor(hash).catch(() => null);
    if (questions) return this.controller.start(questions, hash, before);
    // Without a network, or since a new release: what is here is shown.
    await this.controller.start(await this.questionsFor(''), '', before);
    this.store.setState({
      trouble: 'The question of this link could not be loaded. Try again when there is a network.',
    });
  }

  private async goTo(place: Place, before = this.store.getState().door): Promise<void> {
    this.known = null;
    untell(this.notices, 'back');
    await this.start(`#${place.address}`, before);
    this.resume(place, before);
  }

  /** All but the address of a place, which is open; and no door, if one was opened since it was asked for. */
  private resume({ stage, mark, second, door, time, playing }: Place, before: Page['door']): void {
    this.opened(doneIn(this.store.getState()));
    const { question, door: now } = this.store.getState();
    if (mark === null || question.axis.values[mark.at] !== undefined)
      this.store.setState({ mark, second, door: now === before ? door : now });
    // Who had just sent a team sees it go again.
    if (stage === 'open') Object.assign(this.playhead, { time, playing });
    else if (stage !== 'ask') void this.controller.send();
  }

  /** Writes down where somebody is, as soon as they have done anything; while a dial is dragged, as fast as the browser can. */
  private async keep(): Promise<void> {
    if (this.isWriting) return;
    this.isWriting = true;
    for (;;) {
      const page = this.store.getState();
      const done = doneIn(page);
      if (this.known === null || this.known === done) break;
      this.known = done;
      const { stage, mark, second, door, own, question } = page;
      const { time, playing } = this.playhead;
      const place: Place = { address: addressOf(page), stage, mark, second, door, time, playing };
      const others = ({ places }: Kept): Place[] =>
        places.filter((one) => isPlace(one) && questionOf(one.address) !== question.id);
      await keepTexts(page.setting).catch(() => undefined);
      await update<Kept>(NAME, (old = { places: [] }) => ({ places: [place, ...others(old)], own })).catch(
        // A browser that keeps nothing is no trouble: the address still says most.
        () => undefined,
      );
    }
    this.isWriting = false;
  }
}

/** All that somebody can do, as text; doors that are only looked through are not work. */
const doneIn = (page: Page): string =>
  JSON.stringify([addressOf(page), page.mark, page.second, page.own, page.stage]);

async function keptHere(): Promise<Kept> {
  const found = await kept<Kept>(NAME, PATIENCE_MS);
  return { ...found, places: (found?.places ?? []).filter(isPlace) };
}
