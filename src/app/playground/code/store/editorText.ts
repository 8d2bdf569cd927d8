import type { Program } from '../../../../engine/contract/program.ts';
import { type Draft, draftStore, rememberDraft, saveDraft } from './drafts.ts';

/** The part of the Code tab's store that holds the text. */
interface TextStore {
  getState(): Program & { exercise: object | null };
  setState(patch: Partial<Program> & { error: null }): void;
}

/** Keeps the text in the code editor in step with its draft, which is the copy that is saved in the browser. */
export class EditorText {
  private readonly store: TextStore;
  private draftId = '';
  /** The source from which the draft's edits started, or which was last run. */
  private base = '';
  /** True while the text came from `showWithoutSaving`, and so must not overwrite the draft. */
  private isUnsaved = false;

  constructor(store: TextStore) {
    this.store = store;
    draftStore.subscribe((drafts, previous) => this.syncWithOtherTabs(drafts, previous));
  }

  /** Fills the editor. Edits will be saved under `id`, which by default is a new one. */
  load({ family, source, base }: Omit<Draft, 'savedAt'>, id = Date.now().toString(36)): void {
    this.draftId = id;
    this.base = base;
    if (!this.store.getState().exercise && draftStore.getState().has(id)) rememberDraft(id, base);
    this.store.setState({ family, source, error: null });
  }

  edit(source: string): void {
    if (source === this.store.getState().source) return;
    this.store.setState({ source, error: null });
    this.isUnsaved = false;
    this.save();
  }

  showWithoutSaving(source: string): void {
    this.store.setState({ source, error: null });
    this.isUnsaved = true;
  }

  /** Makes a source that has started running the base of the draft, by which the draft is found after a reload. */
  rebaseDraft(source: string): void {
    this.base = source;
    if (draftStore.getState().has(this.draftId) && !this.isUnsaved) this.save();
  }

  save(): void {
    const { family, source } = this.store.getState();
    saveDraft(this.draftId, { family, source, base: this.base });
    if (!this.store.getState().exercise) rememberDraft(this.draftId, this.base);
  }

  /** Shows what another tab types into the same draft, so that the next keystroke here does not overwrite it. */
  private syncWithOtherTabs(drafts: ReadonlyMap<string, Draft>, previous: ReadonlyMap<string, Draft>): void {
    const draft = drafts.get(this.draftId);
    if (!draft || draft === previous.get(this.draftId)) return;
    if (draft.source === this.store.getState().source) return;
    this.isUnsaved = false;
    this.store.setState({ family: draft.family, source: draft.source, error: null });
  }
}
