// The directives of nginx, and which of them the built-in one supports. Upstream:
// nginx.org/en/docs/dirindex.html.

const list = (names: string): readonly string[] => names.trim().split(/\s+/);

/** The directives that a server inherits from the blocks around it unless it sets them itself. */
export const inherited = list(
  'access_log add_header error_log proxy_set_header root ssl_certificate ssl_certificate_key',
);

/** The directives that the built-in nginx supports, by context. */
export const supportedDirectives: Readonly<Record<string, readonly string[]>> = {
  main: list('error_log events http'),
  events: [],
  http: ['server', 'upstream', ...inherited],
  upstream: list('server'),
  server: list(
    'access_log add_header error_log listen location proxy_set_header return root server_name ssl_certificate ssl_certificate_key try_files',
  ),
  location: list(
    'access_log add_header alias error_log proxy_pass proxy_set_header return root try_files',
  ),
};

/** The contexts that allow a directive, and how many arguments it takes. */
export interface Grammar {
  readonly contexts: readonly string[];
  readonly argCount: readonly [min: number, max: number];
}

const rule = (contexts: string, min: number, max = Infinity): Grammar => ({
  contexts: list(contexts),
  argCount: [min, max],
});

/** The grammar of the directives that users tend to misplace or leave without a semicolon. */
export const grammar: ReadonlyMap<string, Grammar> = new Map(
  Object.entries({
    add_header: rule('http server location if', 2, 3),
    alias: rule('location', 1, 1),
    events: rule('main', 0, 0),
    http: rule('main', 0, 0),
    index: rule('http server location', 1),
    listen: rule('server', 1),
    location: rule('server location', 1, 2),
    proxy_pass: rule('server location if limit_except', 1, 1),
    proxy_set_header: rule('http server location', 2, 2),
    return: rule('server location if', 1, 2),
    root: rule('http server location if', 1, 1),
    server: rule('http stream mail upstream', 0),
    server_name: rule('server', 1),
    ssl_certificate: rule('http stream mail server', 1, 1),
    ssl_certificate_key: rule('http stream mail server', 1, 1),
    try_files: rule('server location', 2),
    upstream: rule('http stream', 1, 1),
    user: rule('main', 1, 2),
    worker_connections: rule('events', 1, 1),
    worker_processes: rule('main', 1, 1),
  }),
);

/** Blocks that contain data instead of directives. */
export const dataBlocks = list('charset_map geo map split_clients types');

/** Prefixes shared by many directives. Any name with one of them counts as known. */
const knownPrefixes = list(`
  accept_mutex add_ addition_ aio ancient_browser auth_ autoindex charset client_ dav_ debug_ directio early_hints epoll_
  fastcgi_ grpc_ gunzip gzip http2 http3 imap_ keepalive large_client_ least_ limit_ lingering_ log_ max_ memcached_ mirror
  modern_browser mp4 msie_ open_ pop3_ postpone_ preread_ proxy_ quic_ real_ip_ referer_hash_ resolver scgi_ secure_link
  send_ sendfile server_name_ server_names_ smtp_ ssi ssl sub_filter tcp_ types_hash_ userid uwsgi_ variables_hash_ worker_
`);

const otherDirectives = list(`
  absolute_redirect access_log allow break chunked_transfer_encoding connection_pool_size create_full_put_path daemon
  default_type deny disable_symlinks empty_gif env error_log error_page etag expires flv hash if if_modified_since
  ignore_invalid_headers internal ip_hash load_module lock_file mail map_hash_bucket_size map_hash_max_size master_process
  merge_slashes min_delete_depth multi_accept output_buffers override_charset pass pcre_jit pid port_in_redirect protocol
  random random_index read_ahead recursive_error_pages request_pool_size reset_timedout_connection rewrite rewrite_log
  satisfy server_tokens set set_real_ip_from slice source_charset starttls sticky stream stub_status
  subrequest_output_buffer_size thread_pool timeout timer_resolution underscores_in_headers uninitialized_variable_warn use
  valid_referers working_directory xclient zone
`);

/** Returns true if the real nginx may have this directive without extra modules. */
export function isKnownDirective(name: string): boolean {
  return (
    grammar.has(name) ||
    [...dataBlocks, ...otherDirectives].includes(name) ||
    knownPrefixes.some((prefix) => name.startsWith(prefix))
  );
}
