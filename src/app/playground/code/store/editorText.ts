import type { Program } from '../../../../engine/contract/program.ts';
import { newWorkId } from '../../../common/store/work/items.ts';
import { type Draft, draftStore, keepAsEarlier, rememberDraft, saveDraft } from './drafts.ts';

/** The part of the Code tab's store that holds the text. */
interface TextStore {
  getState(): Program & { draftId: string; exercise: { owner: string } | null };
  setState(patch: Partial<Program> & { draftId?: string; error: null }): void;
}

/** Keeps the text in the code editor in step with its draft, which is the copy that is saved in the browser. */
export class EditorText {
  private readonly store: TextStore;
  /** The source from which the draft's edits started, or which was last run. */
  private base = '';

  constructor(store: TextStore) {
    this.store = store;
    draftStore.subscribe((drafts, previous) => this.syncWithOtherTabs(drafts, previous));
  }

  private get draftId(): string {
    return this.store.getState().draftId;
  }

  /** Fills the editor. Edits will be saved under `id`, which by default is a new one. */
  load({ family, source, base }: Omit<Draft, 'savedAt'>, id = newWorkId()): void {
    this.base = base;
    if (!this.store.getState().exercise && draftStore.getState().has(id)) rememberDraft(id, base);
    this.store.setState({ family, source, draftId: id, error: null });
  }

  edit(source: string): void {
    this.keepDraftUnless([this.store.getState().source, source]);
    this.write(source);
  }

  replace(source: string): void {
    this.keepDraftUnless([source]);
    this.write(source);
  }

  private write(source: string): void {
    this.store.setState({ source, error: null });
    this.save();
  }

  /** Keeps the draft as an earlier program, unless its text is among those that go on. */
  private keepDraftUnless(continued: readonly string[]): void {
    const draft = draftStore.getState().get(this.draftId);
    if (draft && !continued.includes(draft.source)) keepAsEarlier(this.draftId, draft);
  }

  showWithoutSaving(source: string): void {
    this.store.setState({ source, error: null });
  }

  /** Makes a source that has started running the base of the draft, by which the draft is found after a reload. */
  rebaseDraft(source: string): void {
    this.base = source;
    if (draftStore.getState().get(this.draftId)?.source === this.store.getState().source) this.save();
  }

  save(): void {
    const { family, source, exercise } = this.store.getState();
    saveDraft(this.draftId, { family, source, base: this.base }, exercise?.owner);
    if (!exercise) rememberDraft(this.draftId, this.base);
  }

  /** Shows what another tab types into the same draft, so that the next keystroke here does not overwrite it. */
  private syncWithOtherTabs(drafts: ReadonlyMap<string, Draft>, previous: ReadonlyMap<string, Draft>): void {
    const draft = drafts.get(this.draftId);
    if (!draft || draft === previous.get(this.draftId)) return;
    if (draft.source === this.store.getState().source) return;
    this.store.setState({ family: draft.family, source: draft.source, error: null });
  }
}
