import {
  acceptCompletion,
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  insertBracket,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { setDiagnostics } from '@codemirror/lint';
import { EditorView, type EditorViewConfig, keymap, lineNumbers } from '@codemirror/view';
import { type ReactNode, useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import type { ProgramFamily } from '../../../engine/contract/program.ts';
import { apiHelp } from './completion.ts';
import { editorTheme } from './editorTheme.ts';

interface SourceEditorProps {
  family: ProgramFamily;
  source: string;
  /** A message that starts with "Line N:" is marked on that line. */
  error: string | null;
  onChange(source: string): void;
  onRun(): void;
}

function markError(view: EditorView, error: string | null): void {
  const [, number, message] = /^Line (\d+): (.*)/s.exec(error ?? '') ?? [];
  if (!number) return view.dispatch(setDiagnostics(view.state, []));
  const { doc } = view.state;
  const { from, to, text } = doc.line(Math.max(1, Math.min(doc.lines, Number(number))));
  const start = to - text.trimStart().length;
  view.dispatch(setDiagnostics(view.state, [{ from: start, to, severity: 'error', message }]), {
    effects: EditorView.scrollIntoView(from, { y: 'center' }),
  });
}

/** When text is typed over a selection, Chromium adds inline styles, which the Content Security Policy reports. */
function typeOverSelection({ inputType, data }: InputEvent, view: EditorView): boolean {
  const { state } = view;
  if (inputType !== 'insertText' || !data || state.selection.main.empty) return false;
  const replacement = state.update(state.replaceSelection(data), {
    userEvent: 'input.type',
    scrollIntoView: true,
  });
  view.dispatch(insertBracket(state, data) ?? replacement);
  return true;
}

function listExtensions(
  family: ProgramFamily,
  { onChange, onRun }: Pick<SourceEditorProps, 'onChange' | 'onRun'>,
): EditorViewConfig['extensions'] {
  // A key binding returns true if it has handled the key.
  const run = (): true => {
    onRun();
    return true;
  };
  return [
    lineNumbers(),
    history(),
    indentOnInput(),
    bracketMatching(),
    closeBrackets(),
    EditorView.lineWrapping,
    javascript({ typescript: true }),
    autocompletion({ icons: false }),
    apiHelp(family),
    editorTheme,
    keymap.of([
      { key: 'Mod-Enter', run },
      { key: 'Mod-s', run },
      { key: 'Tab', run: acceptCompletion },
      indentWithTab,
      ...closeBracketsKeymap,
      ...defaultKeymap,
      ...historyKeymap,
    ]),
    EditorView.contentAttributes.of({
      'aria-label': 'Program',
      'aria-description': 'Press Escape and then Tab to leave the editor.',
      tabindex: '0',
    }),
    EditorView.domEventHandlers({ beforeinput: typeOverSelection }),
    EditorView.updateListener.of(({ docChanged, state }) => docChanged && onChange(state.doc.toString())),
  ];
}

/**
 * The Code tab's editor. It is CodeMirror in a shadow root, because outside one the page's Content Security Policy
 * would block the styles that it creates.
 */
export function SourceEditor({ family, source, error, onChange, onRun }: SourceEditorProps): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const [view, setView] = useState<EditorView | null>(null);
  const readSource = useEffectEvent(() => source);
  const change = useEffectEvent(onChange);
  const run = useEffectEvent(onRun);

  useLayoutEffect(() => {
    const root = box.current?.shadowRoot ?? box.current?.attachShadow({ mode: 'open' });
    const created = new EditorView({
      root,
      parent: root,
      doc: readSource(),
      extensions: listExtensions(family, { onChange: (text) => change(text), onRun: () => run() }),
    });
    setView(created);
    return () => created.destroy();
  }, [family]);

  useLayoutEffect(() => {
    // Shows a source that was changed from outside. They are compared as documents, whose line breaks are all \n.
    if (!view || view.state.doc.eq(view.state.toText(source))) return;
    view.dispatch({
      changes: { from: 0, to: view.state.doc.length, insert: source },
      selection: { anchor: 0 },
      scrollIntoView: true,
    });
  }, [view, source]);
  useEffect(() => {
    if (view) markError(view, error);
  }, [view, error]);

  // Outside the shadow root, keys seem to come from this element, and would trigger the page's shortcuts.
  // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- the editor inside is the control
  return <div ref={box} className="code-editor" onKeyDown={(event) => event.stopPropagation()} />;
}
