/** The editor's requests to the TypeScript language service. Positions are source offsets. */

export interface Span {
  readonly from: number;
  readonly to: number;
}

export interface TypeWarning extends Span {
  readonly line: number;
  readonly message: string;
}

export interface SymbolInfo {
  readonly signature: string;
  readonly documentation: string;
  /** Whether the documentation is the student's own comment. All others are in English. */
  readonly isStudentComment: boolean;
  /** The name in the API, such as `State` or `Context.send`. */
  readonly apiName: string | undefined;
}

export interface Completions {
  readonly from: number;
  /** A lower rank is more relevant: local names come before globals and keywords. */
  readonly options: readonly { readonly label: string; readonly rank: number }[];
}

export interface LanguageService {
  /** Returns nothing for code with a syntax error, whose types would be guesses. */
  readonly warnings: (source: string) => readonly TypeWarning[];
  readonly hover: (source: string, at: number) => (Span & SymbolInfo) | undefined;
  readonly complete: (source: string, at: number) => Completions | undefined;
  readonly describe: (source: string, at: number, label: string) => SymbolInfo | undefined;
  /** Returns changes of white space, or undefined if the code has a syntax error. */
  readonly format: (source: string) => readonly (Span & { readonly insert: string })[] | undefined;
}

export type RemoteLanguageService = {
  readonly [Name in keyof LanguageService]: (
    ...request: Parameters<LanguageService[Name]>
  ) => Promise<ReturnType<LanguageService[Name]>>;
};

export interface LanguageConnection {
  /** Resolves once the service has loaded, or with false if it cannot be loaded. */
  readonly ready: Promise<boolean>;
  /** Never rejects. The answer is undefined if the service fails or stops responding. */
  readonly request: <T>(
    call: (service: RemoteLanguageService) => Promise<T>,
  ) => Promise<T | undefined>;
  readonly close: () => void;
}
