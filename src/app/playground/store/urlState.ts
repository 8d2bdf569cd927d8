import type { PlaygroundDocument } from '../../../content/documents/document.ts';
import { exampleLink } from '../../../content/documents/exampleLink.ts';
import { MAX_LINK_LENGTH, splitFragment } from '../../../content/documents/fragment.ts';
import { longTextsIn } from '../../../content/documents/longTexts.ts';
import { defaultExample, examples } from '../../../content/examples/index.ts';
import { errorText } from '../../../engine/contract/values.ts';
import { dismissNotice, showNotice } from '../../common/store/notices.ts';
import { replaceHash } from '../../common/store/route.ts';
import type { OpenOptions, PlaygroundController } from './controller.ts';
import { openLink } from './editing.ts';
import { showError } from '../../common/store/errors.ts';
import { storeDocument } from './storedDocuments.ts';

/** Safari refuses more than 100 history updates in 30 seconds. */
const WRITE_INTERVAL_MS = 350;
/** Longer data cannot compress into a link, and trying would block the page. */
const MAX_COMPRESSED_TEXT = 100_000;
const NOTICE_ID = 'playground-storage';

/** The URL fragment of a document, or null if it is too large for a link. */
async function linkOf(document: PlaygroundDocument): Promise<string | null> {
  const example = examples.find((candidate) => candidate.document === document);
  if (example) return exampleLink(example.id);
  if (longTextsIn(document).some((text) => text.length > MAX_COMPRESSED_TEXT)) return null;
  const { encodeLink } = await import('../../../content/documents/link.ts');
  const link = encodeLink(document);
  return link.length > MAX_LINK_LENGTH ? null : link;
}

/** Keeps a Playground and the address bar in step. */
export class UrlState {
  private readonly controller: PlaygroundController;
  private readonly download: () => void;
  /** The fragment that stands for the current document, which stays in memory while another section is open. */
  private hash: string | null = null;
  /** The document that the address stands for, or is being written for. */
  private written: PlaygroundDocument | null = null;
  /** The example or file that the current history entry started from. Another one gets its own entry. */
  private opened: PlaygroundDocument | null = null;
  /** The id under which a document that is too large for a link is stored in the browser. */
  private storedId: string | null = null;
  /** How the run stood when the user left for another section. One that had ended starts again. */
  private savedPlayback: { options: OpenOptions; speed: number } | null = null;
  private isReading = false;
  /** Counts reads and departures, so that a read can tell that it has been superseded. */
  private visit = 0;

  constructor(controller: PlaygroundController, download: () => void) {
    this.controller = controller;
    this.download = download;
  }

  /** Opens what a fragment names. If it is invalid, the current run stays, or the start page opens. */
  async read(hash: string): Promise<void> {
    const { controller } = this;
    const { query } = splitFragment(hash);
    const module = query?.get('module');
    const visit = ++this.visit;
    const address = hash || 'playground';
    const isCurrent = address === this.hash;
    this.isReading = true;
    try {
      if (module) {
        // Such a link adds a module to the current scenario, whose own address then replaces it.
        await this.resume();
        const { revealModule } = await import('./choosing.ts');
        if (visit !== this.visit) return;
        await revealModule(controller, module, query?.get('parameter') ?? null);
        this.written = null;
      } else {
        await (isCurrent ? this.resume() : openLink(controller, hash));
        if (visit !== this.visit) return;
        if (!isCurrent) this.storedId = null;
        this.written = controller.state.document;
        this.hash = address;
      }
    } catch (error) {
      if (visit !== this.visit) return;
      await this.resume().catch(showError);
      // The address of earlier work is restored, so that a reload does not lose it.
      this.written = this.hash === null ? controller.state.document : null;
      showError(`The link could not be opened. ${errorText(error)}`);
    }
    this.opened = controller.state.opened;
    this.isReading = false;
    await this.write();
  }

  /** Writes every change to the address bar until the returned function is called. */
  watch(): () => void {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let lastWriteAt = 0;
    const flush = (): void => {
      clearTimeout(timer);
      timer = undefined;
      lastWriteAt = Date.now();
      void this.write();
    };
    const unsubscribe = this.controller.store.subscribe(({ document }, previous) => {
      if (document !== previous.document)
        timer ??= setTimeout(flush, Math.max(0, lastWriteAt + WRITE_INTERVAL_MS - Date.now()));
    });
    return () => {
      unsubscribe();
      flush();
      this.rememberPlayback();
      this.visit += 1;
    };
  }

  private rememberPlayback(): void {
    const { clock, state } = this.controller;
    if (!state.session) return;
    const { playing, ended, speed } = clock.status.getState();
    const isOver = ended || (state.reachedDuration && !playing);
    this.savedPlayback = { options: isOver ? {} : { time: clock.time, play: playing }, speed };
  }

  /** Keeps the current run, or opens the document again where the user left it. On a first visit, opens the default. */
  private async resume(): Promise<void> {
    const { controller, savedPlayback } = this;
    const { session, document, catalog } = controller.state;
    if (session) return void controller.beginRequest();
    await controller.open(catalog.length > 0 ? document : defaultExample.document, savedPlayback?.options);
    if (savedPlayback && controller.state.document === document)
      controller.clock.setSpeed(savedPlayback.speed);
  }

  private setHash(hash: string): void {
    const { opened } = this.controller.state;
    replaceHash(hash, opened !== this.opened);
    this.hash = hash;
    this.opened = opened;
  }

  private async write(): Promise<void> {
    const { document, session, opened } = this.controller.state;
    if (this.isReading || !session || document === this.written) return;
    this.written = document;
    // Without the code that compresses a link, the document is stored like one that is too large.
    const link = await linkOf(document).catch(() => null);
    if (this.isReading || document !== this.written) return;
    if (link !== null) {
      dismissNotice(NOTICE_ID);
      this.storedId = null;
      return this.setHash(link);
    }
    // The previous history entry keeps its stored document.
    if (opened !== this.opened) this.storedId = null;
    await this.writeToStorage(document);
  }

  /** Stores a document that is too large for a link in the browser, and gives it an address that works only there. */
  private async writeToStorage(document: PlaygroundDocument): Promise<void> {
    const isFirstWrite = this.storedId === null;
    const action = { label: 'Download', run: this.download };
    this.storedId ??= Date.now().toString(36);
    const id = this.storedId;
    try {
      await storeDocument(id, document);
      if (this.isReading || this.storedId !== id) return;
      this.setHash(`playground?stored=${id}`);
      const text =
        'This scenario is too large for a link, so its address works in this browser only. Share it as a file.';
      if (isFirstWrite) showNotice({ id: NOTICE_ID, text, action });
    } catch (error) {
      const text = `This scenario is too large for a link and the browser could not store it (${errorText(error)}). It will be lost on reload unless you download it.`;
      showNotice({ id: NOTICE_ID, tone: 'error', text, action });
    }
  }
}
