import { expect, it, onTestFinished, vi } from 'vitest';
import '../../../src/node/package/sandbox.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadLink } from '../../../src/document/links/load.ts';
import { createCheckRunner } from '../../../src/programs/checks/runner.ts';
import { flooding } from '../../../src/programs/sources/dissemination.ts';
import { SessionService } from '../../../src/worker/session/service.ts';
import { saveInOtherTab, stubBrowser } from '../fakeBrowser.ts';
import { withProtocol } from '../../programs/helpers.ts';

stubBrowser({ session: () => new SessionService(), checks: createCheckRunner });
const { PlaygroundController } = await import('../../../src/app/playground/store/controller.ts');
const { CodeEditor, getCodeEditor } = await import('../../../src/app/playground/code/store/codeEditor.ts');
const { draftStore, findDraft } = await import('../../../src/app/playground/code/store/drafts.ts');
const { withUnrunProgram } = await import('../../../src/app/playground/store/codeEditors.ts');
const { findItem, itemStore } = await import('../../../src/app/common/store/work/items.ts');
const { openProgramFile } = await import('../../../src/app/playground/code/store/programFile.ts');

const edited = `${flooding}\n// Edited`;
const document = {
  scenario: withProtocol(flooding, { agents: 2 }),
  commands: [],
  pinned: [],
  view: { check: { goal: 'broadcast' as const, runs: 1, faults: [], faultSeconds: 1, settleSeconds: 5 } },
};

async function openEditor() {
  itemStore.setState(new Map(), true);
  const controller = new PlaygroundController();
  onTestFinished(() => controller.close());
  await controller.open(document);
  const editor = getCodeEditor(controller);
  const scenario = () => controller.state.document.scenario;
  editor.follow(scenario());
  return { controller, editor, scenario };
}

it('saves edits as a draft of the running program, which another editor finds', async () => {
  const { controller, editor, scenario } = await openEditor();
  editor.edit(flooding);
  expect([editor.unrunProgram, findDraft(flooding)]).toEqual([undefined, undefined]);
  editor.edit(edited);
  expect(editor.unrunProgram?.source).toBe(edited);
  const reloaded = new CodeEditor(controller);
  reloaded.follow(scenario());
  expect(reloaded.state.source).toBe(edited);
  expect(await editor.run()).toBe(true);
  expect(scenario()).toMatchObject({ agents: 2, protocol: { source: edited } });
  const [id, draft] = findDraft(edited) ?? expect.unreachable();
  saveInOtherTab('program', id, { ...draft, source: 'From another tab' });
  expect(editor.unrunProgram?.source).toBe('From another tab');
});

it('keeps the run and the text if a program cannot start, and the draft if a shown solution runs', async () => {
  const { editor, scenario } = await openEditor();
  editor.edit('(');
  expect(await editor.run()).toBe(false);
  editor.follow(scenario());
  expect(editor.state).toMatchObject({ source: '(', error: expect.any(String) });
  expect(scenario().protocol.source).toBe(flooding);
  editor.show(edited);
  expect(await editor.run()).toBe(true);
  expect([...draftStore.getState().values()]).toMatchObject([{ source: '(' }]);
});

it('replays a counterexample, and solves the exercise in its own scenario once the check passes', async () => {
  const { editor, scenario } = await openEditor();
  const onSolved = vi.fn();
  editor.setExercise({ draftId: 'exercise-1', owner: 'learner', document, onSolved });
  const silent = flooding.replaceAll(/me\.(send|broadcast)\w*/g, 'void ');
  editor.edit(silent);
  const checking = editor.checker.check();
  expect(editor.state.progress).toMatchObject({ done: 0 });
  await checking;
  expect(editor.state).toMatchObject({
    progress: null,
    checked: { source: silent, report: { passed: false } },
  });
  expect(onSolved).not.toHaveBeenCalled();
  const [counterexample] =
    editor.state.checked?.report.properties.flatMap((property) => property.counterexample ?? []) ?? [];
  await editor.checker.replay(counterexample);
  expect([editor.isReplaying, editor.state.side]).toEqual([true, 'sequence']);
  editor.edit(edited);
  await editor.checker.check();
  expect(onSolved).toHaveBeenCalledOnce();
  expect([editor.isReplaying, editor.state.side]).toEqual([false, 'network']);
  expect(scenario()).toMatchObject({ seed: 1, agents: 2, protocol: { source: edited } });
  expect(draftStore.getState().get('exercise-1')?.source).toBe(edited);
  expect(findItem('program', 'exercise-1')?.owner).toBe('learner');
});

/** The document as a link gives it back, in a new Playground. */
async function reopen(saved: PlaygroundDocument) {
  const controller = new PlaygroundController();
  onTestFinished(() => controller.close());
  await controller.open(loadLink(encodeLink(saved)).document);
  const editor = getCodeEditor(controller);
  editor.follow(controller.state.document.scenario);
  return { controller, editor };
}

it('shares an edit that has not run as text, which the reader can run', async () => {
  const author = await openEditor();
  author.editor.edit(edited);
  const shared = withUnrunProgram(author.controller, author.controller.state.document);
  itemStore.setState(new Map(), true);
  const { controller, editor } = await reopen(shared);
  expect([editor.state.source, controller.state.document.scenario.protocol.source]).toEqual([
    edited,
    flooding,
  ]);
  expect(await editor.run()).toBe(true);
  const { scenario, view } = withUnrunProgram(controller, controller.state.document);
  expect([scenario.protocol.source, view.unrunProgram]).toEqual([edited, undefined]);
});

it('checks the user’s own size after a reload in a counterexample that has fewer agents', async () => {
  const before = await openEditor();
  await before.controller.restart({ agents: 4 });
  before.editor.edit(flooding.replaceAll(/me\.(send|broadcast)\w*/g, 'void '));
  await before.editor.checker.check();
  const [found] =
    before.editor.state.checked?.report.properties.flatMap((one) => one.counterexample ?? []) ?? [];
  await before.editor.checker.replay(found);
  expect(before.scenario().agents).toBe(2);

  const { controller, editor } = await reopen(before.controller.state.document);
  expect(editor.isReplaying).toBe(true);
  editor.edit(edited);
  await editor.checker.check();
  expect(editor.state.checked).toMatchObject({
    request: { scenario: { agents: 4 } },
    report: { passed: true },
  });
  expect([editor.isReplaying, controller.state.document.scenario.agents]).toEqual([false, 4]);
});

it('reports nothing of a cancelled check', async () => {
  const { editor } = await openEditor();
  const checking = editor.checker.check();
  editor.checker.cancelCheck();
  await checking;
  expect(editor.state).toMatchObject({ progress: null, checked: null, error: null });
});

it('runs a file with Windows line ends in the Code tab', async () => {
  const { controller, editor } = await openEditor();
  await openProgramFile(controller, new File([edited.replaceAll('\n', '\r\n')], 'mine.js'));
  expect(editor.state.source).toBe(edited);
  expect(controller.state).toMatchObject({
    document: { view: { main: 'code' } },
    report: { title: 'Opened mine.js.' },
  });
});
