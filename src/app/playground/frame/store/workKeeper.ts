import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { hasOwnDesigns } from '../../../../document/identity.ts';
import { omitDefaultDisplay, originalOf } from '../../../../document/links/exampleLink.ts';
import { documentToJson } from '../../../../document/links/savedFile.ts';
import {
  type Catalog,
  isSameValue,
  modulesOf,
  parametersOf,
  withLiveValues,
} from '../../../../document/parameters.ts';
import { hasSteps, headingOf } from '../../../../document/presentation.ts';
import { readProcess } from '../../../../engine/contract/processSteps.ts';
import { showNotice } from '../../../common/store/notices.ts';
import { findItem, newWorkId, type WorkSummary, writeItem } from '../../../common/store/work/items.ts';
import { scenarioWork } from '../../files/store/scenarioWork.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import type { PlaygroundState } from '../../store/state.ts';

const MAX_DETAIL_LENGTH = 120;

/** What the user can make of a document, as opposed to how they look at it. */
const substanceOf = ({ scenario, commands, name, pinned, aside, view }: PlaygroundDocument): unknown[] => [
  scenario,
  commands,
  name,
  pinned,
  aside,
  view.title,
  view.about,
  view.headline,
  view.measured,
  view.table,
];

function hasSameSubstance(a: PlaygroundDocument, b: PlaygroundDocument): boolean {
  const others = substanceOf(b);
  return substanceOf(a).every((part, index) => isSameValue(part, others[index]));
}

/** What was typed, drawn or imported, as opposed to set with a slider, a menu or a switch. */
function listOwnContent(catalog: Catalog, document: PlaygroundDocument): unknown[] {
  const { scenario, commands, pinned, view } = document;
  const values = modulesOf(catalog, withLiveValues(scenario, commands))
    .flatMap(parametersOf)
    .filter(
      ({ param, value }) => ['text', 'table'].includes(param.kind) && !isSameValue(value, param.default),
    )
    .map(({ value }) => value);
  const drawing = commands.filter((command) => command.do === 'place');
  const names = [document, ...pinned].map(({ name }) => name);
  return [...values, ...drawing, ...names, view.title, view.about, view.headline, view.measured].filter(
    (one) => one !== undefined,
  );
}

const linkToItem = (id: string): Strand['item'] => ({
  id,
  revision: findItem('scenario', id)?.revision ?? 0,
});

function summarize({ catalog, document }: PlaygroundState, { opened, chosen, file }: Strand): WorkSummary {
  const { title } = headingOf(catalog, document);
  if (hasSteps(catalog, document.scenario) && document.example === undefined) {
    const names = readProcess(document.scenario.environment).steps.map(({ name }) => name);
    return { title, tag: 'system', detail: names.join(', ').slice(0, MAX_DETAIL_LENGTH) };
  }
  const original = originalOf(document) ?? originalOf(opened);
  const isShipped = original !== undefined || hasOwnDesigns(document) || chosen !== null;
  const shippedContent = isShipped ? listOwnContent(catalog, original ?? opened) : [];
  const isMinor =
    isShipped &&
    listOwnContent(catalog, document).every((one) => shippedContent.some((other) => isSameValue(one, other)));
  return { title, tag: isMinor ? 'minor' : undefined, detail: file ?? document.view.measured?.name };
}

/** The edits of one opened document, and the item that they are saved to. `opened` and `chosen` are as at its start. */
export interface Strand extends Pick<PlaygroundState, 'opened' | 'chosen'> {
  /** The name of the file that it was imported from. */
  file?: string;
  /** The document as it was last saved, or else as it was opened. */
  document: PlaygroundDocument;
  /** Absent until the first edit. `revision` is the item's when this tab last read or wrote it. */
  item?: { id: string; revision: number };
  /** The document's latest address, so that a link in the header which returns to it continues the item. */
  hash?: string;
}

const startStrand = ({ document, opened, chosen, report }: PlaygroundState): Strand => ({
  document,
  opened,
  chosen,
  file: report?.request?.file.name,
});

/**
 * Saves the Playground's document in Your work. Each document that is opened gets an item of its own at its first edit,
 * so opening one never overwrites another.
 */
export class WorkKeeper {
  private readonly controller: PlaygroundController;
  /** The strand of each `work` that has been on screen, since Undo can bring one back. */
  private readonly strands = new WeakMap<object, Strand>();
  strand: Strand;

  constructor(controller: PlaygroundController) {
    this.controller = controller;
    this.strand = startStrand(controller.state);
    controller.store.subscribe((state, previous) => {
      if (state.work === previous.work) return;
      this.save(previous);
      this.continueStrand(this.strands.get(state.work) ?? startStrand(state));
    });
  }

  /** Says that the document which has just been opened goes on with a strand. */
  continueStrand(strand: Strand): void {
    this.strand = strand;
    this.strands.set(this.controller.state.work, strand);
  }

  /** Says that the document which has just been opened is that of an item. */
  continueItem(id: string): void {
    this.continueStrand({ ...startStrand(this.controller.state), item: linkToItem(id) });
  }

  /** Saves what has changed. With `needsItem`, an unedited document is saved too. Returns whether it has saved. */
  save(state = this.controller.state, needsItem = false): boolean {
    const { strand } = this;
    const { document } = state;
    const stored = strand.item && findItem('scenario', strand.item.id);
    const isNew = !strand.item && (needsItem || strand.file !== undefined);
    if (document === strand.document && !isNew) return false;
    const own = stored && !stored.deletedAt && stored.revision === strand.item?.revision ? stored : undefined;
    // A change of the view alone makes no item, no copy and no new revision.
    const isEdit = isNew || !hasSameSubstance(document, strand.document);
    if (!own && !isEdit) return false;
    if (stored && !own && !stored.deletedAt)
      showNotice({
        id: 'work-copy',
        text: 'Your work has a newer version of this scenario, so this one is saved as a copy.',
      });
    const id = own?.id ?? newWorkId();
    const summary = summarize(state, strand);
    // The name of an imported file is known only until a reload.
    summary.detail ??= stored?.detail;
    const body = documentToJson(omitDefaultDisplay(document));
    if (own && !isEdit) void writeItem({ ...own, ...summary, body });
    else scenarioWork.save(id, body, summary);
    Object.assign(strand, { document, item: linkToItem(id) });
    return true;
  }
}
