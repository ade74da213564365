import type { Container } from 'course/kit';
import type { LayoutName } from '../shim/web/nginx/layouts.ts';
import type { Pages } from '../shim/web/pages-site.ts';
import type { SiteName } from '../shim/web/serve-web.ts';
import type { HasTag } from './tags.ts';

/**
 * A built-in image. The cluster never pulls real images, and runs a substitute program under each
 * well-known name instead.
 */
export interface Image {
  /** A name with a publisher, such as `bitnami/nginx`, takes precedence over the bare name. */
  readonly names: readonly string[];
  readonly runs: ImageProgram;
  /** By default every tag exists, and only sets the reported version. */
  readonly hasTag?: HasTag;
  /** The image's files and symlinks, by path. A container can modify them, and a volume hides them. */
  readonly files?: Readonly<Record<string, string | { readonly link: string }>>;
  /**
   * The program's names in the real image. A container's `command` can start it by any of them, in
   * any directory.
   */
  readonly commands?: readonly string[];
  /** Additional programs, as shell scripts by name. */
  readonly scripts?: Readonly<Record<string, string>>;
  /**
   * Wrapper scripts, by program name, that confine host programs to the Pod's directory and to
   * loopback when Pods aren't isolated.
   */
  readonly shims?: Readonly<Record<string, string>>;
  /** True if the real image has only a shell and its tools, and no application. */
  readonly isShellOnly?: true;
  /** The user ID to run as if the Pod doesn't set one. Defaults to root. */
  readonly user?: number;
  /** The signal that asks its program to stop. Defaults to SIGTERM. */
  readonly stopSignal?: NodeJS.Signals;
}

/** What an image runs: a built-in web server, another built-in program or a command on the host. */
export type ImageProgram =
  | {
      readonly site: SiteName;
      /** Defaults to the container's ports, or else to 80 and 8080. */
      readonly ports?: readonly number[];
      /**
       * The flags or environment variables that set ports, as in `-listen=:8080`. The first
       * replaces `ports`, and each of the others adds a port.
       */
      readonly portSettings?: readonly string[];
      /** Where nginx's configuration is. Defaults to the official image's layout. */
      readonly layout?: LayoutName;
      /** The first line that the server logs. */
      readonly greeting?: string;
      /** The responses of the `pages` site, or a function that returns them for a container. */
      readonly pages?: Pages | ((tag: string, container: Container) => Pages);
    }
  | BuiltInTool
  | {
      readonly entrypoint: readonly string[];
      readonly args: readonly string[];
      /**
       * The program that must be installed on the host, its Debian package, and its Homebrew
       * package if that differs.
       */
      readonly needs?: {
        readonly program: string;
        readonly package: string;
        readonly brew?: string;
      };
      readonly ports?: readonly number[];
    };

/** A built-in program that's controlled by its arguments. */
export type BuiltInTool =
  'agnhost' | 'stress' | 'bot' | 'clerk' | 'crowd' | 'importer' | 'surveyor';
