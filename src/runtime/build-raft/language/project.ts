/** A TypeScript project in memory, with one solution, the API and the standard library. */

import ts from 'typescript-service';

export interface ProjectFiles {
  /** The text of `content/build-raft/api.d.ts`. */
  readonly api: string;
  /** Returns a file of the standard library by its name. */
  readonly library: (name: string) => string | undefined;
  /** TypeScript's translation of its messages. It applies to every project in the thread. */
  readonly messages?: Readonly<Record<string, string>> | undefined;
}

export interface Project {
  readonly service: ts.LanguageService;
  /** Replaces the solution, and returns its file name. */
  readonly open: (text: string, isJavaScript: boolean) => string;
}

export const API_FILE = '/build-raft.d.ts';
const GLOBALS_FILE = '/globals.d.ts';

/** The sandbox's additions to the standard library. */
const GLOBALS = `
declare const console: Record<'log' | 'info' | 'warn' | 'error' | 'debug', (...values: unknown[]) => void>;
`;

const OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2023,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  moduleDetection: ts.ModuleDetectionKind.Force,
  paths: { 'build-raft': [API_FILE] },
  types: [],
  allowJs: true,
  checkJs: true,
  noEmit: true,
  useUnknownInCatchVariables: false,
};

export function createProject({ api, library, messages }: ProjectFiles): Project {
  let solution = { name: '/raft.ts', text: '', isJavaScript: false };
  let version = 0;
  const readFile = (name: string): string | undefined => {
    if (name === solution.name) return solution.text;
    if (name === API_FILE) return api;
    if (name === GLOBALS_FILE) return GLOBALS;
    return /^\/lib\.[\w.]+$/.test(name) ? library(name.slice(1)) : undefined;
  };
  const service = ts.createLanguageService({
    // Strict mode needs annotations, such as for an object that gains fields later.
    getCompilationSettings: () => ({ ...OPTIONS, strict: !solution.isJavaScript }),
    getScriptFileNames: () => [solution.name, API_FILE, GLOBALS_FILE],
    getProjectVersion: () => String(version),
    getScriptVersion: (name) => (name === solution.name ? String(version) : ''),
    getScriptSnapshot: (name) => {
      const text = readFile(name);
      return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
    },
    getLocalizedDiagnosticMessages: () => messages,
    getCurrentDirectory: () => '/',
    getDefaultLibFileName: () => '/lib.es2023.d.ts',
    fileExists: (name) => readFile(name) !== undefined,
    readFile,
  });
  return {
    service,
    open: (text, isJavaScript) => {
      if (text !== solution.text || isJavaScript !== solution.isJavaScript) version++;
      solution = { name: isJavaScript ? '/raft.js' : '/raft.ts', text, isJavaScript };
      return solution.name;
    },
  };
}
