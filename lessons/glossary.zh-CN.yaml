# translated by a model from glossary.en.yaml 04c507895fe9
add-on: { term: 附加组件, definition: "安装到集群里的程序，提供集群本身不具备的功能，比如 DNS、网页或日志。它只是 apiserver 的普通客户端。" }
admission: { term: 准入, also: [准入控制], definition: "apiserver 中位于鉴权和存储之间的阶段。变更性准入可以修改对象，随后验证性准入可以拒绝它。" }
assumed Pod: { term: assumed Pod, also: [假定的 Pod, 假定 Pod], definition: "apiserver 还没接受绑定，调度器就已经计入某个节点用量的 Pod。" }
authorizer: { term: 鉴权器, definition: "apiserver 中决定用户能否执行某个操作的部分。apiserver 依次询问多个鉴权器，以第一个明确允许或拒绝的为准。" }
back-off: { term: 退避, also: [回退], definition: "程序重试之前等待的时间。每失败一次就变长，直到上限。" }
bearer token: { term: Bearer Token, also: [持有者令牌], definition: "像钥匙一样的字符串：谁出示它，谁就被视为它所属的用户。它放在 Authorization 请求头里，跟在 Bearer 一词后面。" }
binding: { term: 绑定, definition: "调度器把 Pod 分配到节点时发出的请求。只有 Pod 还没有节点时，apiserver 才接受它。" }
bookmark: { term: bookmark, also: [书签], definition: "不含变更的 watch 事件。它报告 watch 已经推进到哪个版本，客户端断开后可以从那里继续。" }
bootstrap token: { term: Bootstrap Token, also: [启动引导令牌, 引导令牌], definition: "一个简短的 token，新机器和集群靠它建立互信。前一部分公开，后一部分保密。" }
breakpoint: { term: 断点, definition: "调试器让程序暂停的那一行，方便你查看变量。" }
candidate: { term: Candidate, also: [候选人, 候选者], definition: "为了成为 Leader，正在向其他服务器拉票的 Raft 服务器。" }
CEL: { term: CEL, also: [通用表达式语言], definition: "通用表达式语言（Common Expression Language）。准入策略和自定义资源的 schema 里可以写简短的 CEL 表达式，比如 object.spec.replicas <= 20，由 apiserver 求值。" }
cgroup: { term: cgroup, also: [控制组], definition: "一组进程，Linux 内核统计并限制它们的 CPU 和内存用量。每个容器都有一个。" }
chart: { term: Chart, definition: "Helm 的软件包：对象的模板，加上用户可以覆盖的默认值。" }
clock skew: { term: 时钟偏差, definition: "同一时刻，两台机器的时钟所显示的时间之差。" }
cluster IP: { term: ClusterIP, also: [集群 IP], definition: "apiserver 分配给 Service 的虚拟地址，不属于任何机器。每个节点的内核会把它改写成某个 Pod 的地址。" }
CNI: { term: CNI, also: [容器网络接口], definition: "容器网络接口（Container Network Interface）。容器运行时通过它让插件把 Pod 接入网络，并分配 IP 地址。" }
commit index: { term: commit index, also: [提交索引], definition: "Raft 日志中最后一个已成定局的条目的索引。多数派已经保存了这个条目，所以各服务器可以应用它。" }
compaction: { term: 压缩, definition: "丢弃存储中某个 revision 之前的历史。在该 revision 仍存在的内容会保留，但更早的 revision 再也读不到了。" }
compare-and-swap: { term: CAS, also: [比较并交换], definition: "比较并交换（compare-and-swap）：只有键在客户端读取之后没变过，写入才会成功。检查和写入是一个原子操作。" }
container runtime: { term: 容器运行时, also: [运行时], definition: "节点上按 kubelet 的要求创建并运行容器的程序，比如 containerd 或 CRI-O。" }
conntrack: { term: conntrack, also: [连接跟踪], definition: "连接跟踪，即内核记录现有连接的表。它记下第一个数据包的地址是怎么改写的，内核据此对后续数据包做同样的改写，对回包做反向改写。" }
context: { term: 上下文, definition: "在 kubectl 中，指一个集群和一个用户的具名组合，用来在集群之间切换。" }
control loop: { term: 控制循环, also: [控制回路], definition: "一种循环：读取期望状态和实际状态，针对差异采取行动，如此反复。每个控制器都是一个控制循环。" }
control plane: { term: 控制平面, also: [控制面], definition: "为整个集群做决定的组件：kube-apiserver 和 etcd、kube-scheduler、kube-controller-manager，在云上还有 cloud-controller-manager。" }
controller: { term: 控制器, definition: "负责一种对象的控制循环。它不断比较期望状态和实际状态，并消除差异。" }
CRI: { term: CRI, also: [容器运行时接口], definition: "容器运行时接口（Container Runtime Interface）。kubelet 通过它让容器运行时拉取镜像、启动和停止容器。" }
CustomResourceDefinition: { term: CustomResourceDefinition, also: [CRD], definition: "一种对象，通过定义名称和 schema 给 apiserver 添加新的 kind，本身不含代码。简称 CRD。" }
CSI: { term: CSI, also: [容器存储接口], definition: "容器存储接口（Container Storage Interface）。Kubernetes 通过它让存储驱动创建、挂接和挂载卷。" }
Deployment: { term: Deployment, definition: "一种对象，说明你要什么样的 Pod、要多少个，以及怎样换成新版本。它的控制器为每个版本创建一个 ReplicaSet。" }
desired state: { term: 期望状态, definition: "对象的 spec 所声明的、应当达到的状态。与之相对的是实际状态。" }
device plugin: { term: 设备插件, definition: "节点上的程序，向 kubelet 报告 GPU 等设备。调度器只能看到设备的数量。" }
DeviceClass: { term: DeviceClass, definition: "有名字的一类设备，比如某个厂商的 GPU，由选择器定义。" }
digest: { term: digest, also: [摘要], definition: "镜像或镜像层内容的哈希。内容不同，digest 就不同，所以同一个 digest 永远指向同样的内容。" }
discovery: { term: API 发现, also: [发现], definition: "API 中描述 API 自身的部分：有哪些组、版本、资源和动词。" }
DNAT: { term: DNAT, also: [目的地址转换], definition: "目的网络地址转换。内核改写数据包的目的地址，比如把 ClusterIP 改成 Pod 的地址。" }
Dynamic Resource Allocation: { term: 动态资源分配, also: [DRA], definition: "一套 API，让 Pod 按属性申请设备，并由调度器选定具体的设备。也叫 DRA。" }
election timeout: { term: 选举超时, definition: "Raft 服务器多久收不到 Leader 的消息就开始拉票。这个时长是随机的，免得所有服务器同时拉票。" }
EndpointSlice: { term: EndpointSlice, definition: "一种对象，列出 Service 背后各 Pod 的地址，默认最多 100 个。它还说明每个 Pod 是否就绪（ready）、在提供服务（serving）或正在终止（terminating）。" }
etcd: { term: etcd, definition: "Kubernetes 用来保存所有对象的键值存储。多台服务器保存同样的数据，每次写入都要多数派同意。" }
expectation: { term: expectation, also: [期望, 预期], definition: "控制器的一份记录：哪些创建和删除已经请求了，却还没在缓存里看到。看到之前，它不再创建或删除任何对象。expectation 在五分钟后过期。" }
extension point: { term: 扩展点, definition: "调度过程中调度器调用插件的位置，比如 Filter、Score 或 Bind。" }
feasible node: { term: 可调度节点, also: [可行节点], definition: "对某个 Pod 来说，通过了所有过滤的节点。" }
fencing token: { term: fencing token, also: [隔离令牌, 防护令牌], definition: "一个数字，锁每换一个持有者就增大。持有者每次写入都带上它，接收方就能拒绝旧持有者的写入。" }
finalizer: { term: Finalizer, also: [终结器], definition: "对象上的一个名字，会阻止对象被删除。等每个程序都移除了自己添加的 Finalizer，对象才消失。" }
follower: { term: Follower, also: [跟随者, 追随者], definition: "从 Leader 接收日志的 Raft 服务器。" }
gang scheduling: { term: Gang 调度, also: [成组调度], definition: "把一组 Pod 一起调度：除非放得下的 Pod 足够多，否则一个也不绑定。" }
Gateway API: { term: Gateway API, definition: "Ingress 的继任者。路由的实现、它的端口和每个应用的路由规则，各用单独的对象表示。" }
generation: { term: generation, also: [代, 代数], definition: "对象上的计数器。内容（比如 spec）变化时递增，仅 status 变化时通常不变。" }
GitOps: { term: GitOps, definition: "把期望状态以文件形式保存在 Git 里，由程序不断比较这些文件和集群，并更新集群，使两者一致。" }
grace period: { term: 宽限期, also: [宽限期限], definition: "Pod 删除后留给容器退出的时间，默认 30 秒。时间一到，容器就会被杀掉。" }
headless Service: { term: Headless Service, also: [无头 Service, 无头服务], definition: "没有自己地址的 Service。它的名字解析为它的各个 Pod 的地址。" }
heartbeat: { term: 心跳, definition: "定期发送的简短消息，表明发送方还活着。Raft 的 Leader 向 Follower 发心跳，kubelet 向 apiserver 发心跳。" }
idempotent: { term: 幂等, also: [幂等性], definition: "一个操作做两次和做一次效果相同，就是幂等的。这样，崩溃或响应丢失之后就可以放心重试。" }
image registry: { term: 镜像仓库, definition: "保存镜像的服务器。你把镜像推送上去，节点从那里拉取。" }
informer: { term: Informer, definition: "控制器的一部分，负责全量缓存某一种对象。它的 Reflector 对这些对象执行 list 和 watch，每有变更，Informer 就调用事件处理函数。" }
Ingress: { term: Ingress, definition: "包含 HTTP 路由规则的对象，把主机和路径映射到 Service。Ingress 控制器读取这些规则并转发请求。" }
init container: { term: Init 容器, also: [初始化容器], definition: "在 Pod 的主容器之前运行的容器。它必须成功结束，下一个容器才会启动。" }
IPVS: { term: IPVS, definition: "IP 虚拟服务器（IP Virtual Server），Linux 内核里的负载均衡器。" }
JSON Web Token: { term: JWT, also: [JSON Web 令牌], definition: "带签名的 token，分三部分：签名方式、关于持有者的声明，以及签名。" }
key-value store: { term: 键值存储, definition: "为每个键保存一个值的数据库。它没有表。" }
kubelet: { term: kubelet, definition: "每个节点上的代理程序，负责启动本节点 Pod 的容器，让它们保持运行，并上报状态。" }
label: { term: 标签, definition: "对象上的键值对，比如 app=web。选择器靠标签查找对象。" }
label selector: { term: 标签选择器, also: [标签选择算符, 选择算符, 选择器], definition: "针对标签的查询。对象满足全部条件才算匹配。空选择器匹配所有对象，选择器缺失则什么都不匹配。" }
layer: { term: 镜像层, also: [层], definition: "构建镜像时，某一步添加或修改的文件。多个镜像可以共用一个镜像层。" }
leader: { term: Leader, also: [领导者], definition: "Raft 组中唯一接受新写入的服务器，它把写入复制给其他服务器。" }
leader election: { term: Leader 选举, also: [领导者选举, 选主], definition: "程序的多个副本商定只让其中一个工作的机制。在 Kubernetes 中，Leader 把自己的名字写进 Lease 对象，并不断续约。" }
lease: { term: 租约, definition: "在 etcd 中，指键的时限（TTL）。持有者不及时续约，租约就会过期，etcd 会一次删掉它的所有键。Kubernetes 的 Lease 对象是另一回事：它说明谁持有某样东西，持有到什么时候。" }
level-triggered: { term: 水平触发, also: [电平触发], definition: "水平触发的程序根据当前状态行动，所以漏掉事件不会造成持久的影响。边沿触发的程序则对单个事件作出反应。" }
linearizable: { term: 线性一致, also: [线性一致性], definition: "一次读取如果能看到它开始之前已确认的所有写入，就是线性一致的。etcd 的读取默认线性一致，这需要多数派。" }
Linux namespace: { term: Linux 命名空间, definition: "机器某一方面（比如网络或进程）的隔离视图。进程只能看到自己所在命名空间里的内容。" }
list and watch: { term: list 和 watch, definition: "先把所有对象读一遍，再从下一个 revision 开始 watch。这样客户端既不会漏掉变更，也不会重复收到。" }
masquerade: { term: masquerade, also: [地址伪装, 伪装], definition: "一种 SNAT，把源地址改成转发数据包的节点的地址，让回包经由这个节点返回。" }
metric: { term: 指标, definition: "程序对自身的测量值，通过 /metrics 暴露。Counter 只增不减，Gauge 可增可减，Histogram 把数值分桶计数。" }
mirror Pod: { term: Mirror Pod, also: [镜像 Pod], definition: "静态 Pod 的副本，由 kubelet 写进 apiserver，好让你看得到。删掉这个副本，容器照常运行。" }
MVCC: { term: MVCC, also: [多版本并发控制], definition: "多版本并发控制。写入时添加新版本并保留旧版本，所以不会干扰正在读旧版本的一方。" }
name server: { term: DNS 服务器, also: [域名服务器], definition: "把域名解析成地址的程序。" }
namespace: { term: 命名空间, also: [名字空间], definition: "一组对象，类似目录。两个同种对象只要在不同的命名空间里，就可以同名。" }
network policy: { term: 网络策略, definition: "一种对象，隔离 Pod 的入站或出站连接，并列出仍然允许的连接。它由网络插件执行。" }
nftables: { term: nftables, definition: "Linux 内核中 iptables 的继任者。它的规则可以根据数据包查 map，map 的每个元素都能单独更新。" }
node: { term: 节点, definition: "集群中运行 Pod 的机器；也指代表这台机器的 API 对象。" }
node affinity: { term: 节点亲和性, definition: "Pod 对节点标签的约束。有些是硬性要求（required），有些只是偏好（preferred）。" }
node lease: { term: 节点租约, definition: "一个小对象，节点的 kubelet 每 10 秒续约一次，表明节点还活着。" }
node port: { term: NodePort, also: [节点端口], definition: "在每个节点上都开放的端口，把流量转发给某个 Service，供集群外的客户端访问。默认范围是 30000 到 32767。" }
node selector: { term: 节点选择器, also: [节点选择算符], definition: "描述节点的一组条件项（term）。至少要有一项匹配，而一项里的所有表达式都成立才算匹配。Pod 的 nodeSelector 字段更简单，只是节点必须带有的一组标签。" }
optimistic concurrency: { term: 乐观并发控制, also: [乐观并发, 乐观锁], definition: "不加锁的写入方式。每次写入都注明自己基于哪个版本。如果对象此后变过，写入就会被拒绝，客户端必须重新读取。" }
ordinal: { term: 序号, definition: "Pod 在 StatefulSet 中的编号。Pod 的名字和磁盘都与序号绑定，所以序号相同的新 Pod 会继承两者。" }
orphan: { term: 孤儿对象, also: [孤立对象, 孤儿], definition: "没有控制器的对象。选择器与它匹配的控制器可以收养它。" }
owner reference: { term: ownerReference, also: [属主引用], definition: "对象上的一个条目，用 kind、名字和 uid 指明它的属主。最多只有一个属主同时是控制器。" }
PersistentVolumeClaim: { term: PersistentVolumeClaim, also: [持久卷申领, PVC], definition: "申请磁盘或其他存储的对象，简称 PVC。Pod 按名字引用 PVC 来使用存储。Pod 消失后，PVC 和其中的文件仍然保留。" }
PLEG: { term: PLEG, definition: "Pod 生命周期事件生成器。它是 kubelet 的一部分，每秒向运行时获取一次容器列表，并报告每个变化，从而触发相应 Pod 的同步。" }
Pod: { term: Pod, definition: "Kubernetes 调度到节点上的最小单位：一个或多个容器，它们共用一个 IP 地址，也可以共用卷。" }
pod affinity: { term: Pod 亲和性, definition: "让 Pod 靠近某些其他 Pod 的规则，比如放在同一个节点或同一个可用区。" }
pod anti-affinity: { term: Pod 反亲和性, definition: "让 Pod 远离某些其他 Pod 的规则。如果是硬性要求（required），它也会让那些 Pod 远离这个 Pod。" }
preemption: { term: 抢占, definition: "删除节点上优先级较低的 Pod，让调度器能把优先级更高的 Pod 放上去。" }
priority and fairness: { term: API 优先级和公平性, also: [优先级和公平性, APF], definition: "apiserver 分配处理能力的机制。它把请求分到不同的队列，免得一个客户端把其他客户端饿死。" }
probe: { term: 探针, definition: "kubelet 定期对容器做的检查，比如一个 HTTP 请求。启动、存活和就绪探针分别检查容器是否已启动、是否存活、是否就绪。" }
QoS class: { term: QoS 类, also: [服务质量类], definition: "服务质量类：Guaranteed、Burstable 或 BestEffort，由 Pod 的资源请求和限制决定。节点内存耗尽时，内核先杀掉 BestEffort 的容器。" }
quorum: { term: 多数派, also: [法定人数], definition: "超过半数所需的最少成员：n/2 + 1 个，向下取整。每次写入都要多数派同意。" }
Raft: { term: Raft, definition: "一种共识算法，etcd 的成员用它选出 Leader，并就所有写入的顺序达成一致。" }
RBAC: { term: RBAC, also: [基于角色的访问控制], definition: "基于角色的访问控制。角色定义权限，绑定把角色授予用户、组和 ServiceAccount。权限只会累加，没有拒绝规则。" }
readiness gate: { term: readiness gate, also: [就绪态门控, 就绪门控], definition: "由 Pod 声明、由另一个程序设置的额外 condition。在它变为 True 之前，Pod 不会就绪。" }
real server: { term: 真实服务器, definition: "在 IPVS 中，指处理虚拟服务器连接的后端。在 Kubernetes 中就是 Service 的一个 Pod。" }
reclaim policy: { term: 回收策略, definition: "PVC 删除后怎样处理卷。Retain 保留卷和数据，Delete 把两者都删掉。" }
reconcile: { term: 调谐, also: [协调], definition: "比较对象的期望状态和实际状态，并消除差异。做这件事的函数通常叫 sync 或 Reconcile。" }
release: { term: Release, definition: "Helm 以某个名字安装好的 Chart。每次升级都会产生一个新的 revision。" }
renew deadline: { term: 续约期限, definition: "Leader 为 Lease 续约时最多尝试多久，超时就不再担任 Leader。它比租约时长（其他副本等待的时间）短。" }
replicated log: { term: 复制日志, definition: "一份条目列表，组内所有服务器都以相同的顺序保存它。只要按相同的顺序应用相同的条目，它们最终的数据就相同。" }
resource version: { term: resourceVersion, also: [资源版本], definition: "对象最后一次写入时的 revision。更新时如果带上它，那么只有它仍是最新的，更新才会成功。" }
ResourceClaim: { term: ResourceClaim, definition: "对设备的申请。它的 status 记录调度器分配了哪些设备。" }
ResourceSlice: { term: ResourceSlice, definition: "一种对象，驱动程序在其中列出设备及其属性。" }
resync: { term: resync, also: [重新同步], definition: "即使没有任何变化，Informer 也对缓存里的每个对象再调用一遍处理函数。这个过程不访问 apiserver。" }
revision: { term: revision, also: [修订版本], definition: "etcd 给变更分配的编号，在整个存储范围内计数。同一个请求修改的所有键共用一个 revision。" }
role: { term: 角色, definition: "一组授予权限的规则。Role 属于某个命名空间，ClusterRole 则不属于。角色只有通过绑定才生效。" }
rolling update: { term: 滚动更新, definition: "逐步用新 Pod 替换旧 Pod，保证始终有足够的 Pod 可用。" }
rollout: { term: 发布, also: [上线], definition: "把 Deployment 的 Pod 逐步换成使用新模板的 Pod。" }
sandbox: { term: 沙箱, definition: "Pod 的各个容器在节点上共用的环境，主要是网络及其地址。它在第一个容器之前创建，替换容器时也会保留。" }
scheduling framework: { term: 调度框架, definition: "调度器的架构：每条规则都是插件，在固定的扩展点调用。" }
server-side apply: { term: Server-Side Apply, also: [服务器端应用, 服务端应用], definition: "客户端发送自己关心的全部字段，由 apiserver 合并进对象。apiserver 记录每个字段归哪个客户端（字段管理器）所有，两个客户端想要不同的值时就报告冲突。" }
Service: { term: Service, also: [服务], definition: "一种对象，给一组不断变化的 Pod 提供一个名字，通常还有一个地址。" }
service account: { term: ServiceAccount, also: [服务账号, 服务账户], definition: "Pod 里的程序所用的身份。和人类用户不同，ServiceAccount 是 API 里的对象。" }
sidecar: { term: Sidecar, also: [边车容器, 边车], definition: "辅助容器，在 Pod 的整个生命周期里和其他容器一起运行。它是自身 restartPolicy 为 Always 的 Init 容器。" }
SNAT: { term: SNAT, also: [源地址转换], definition: "源网络地址转换。内核改写数据包的源地址，于是接收方向新地址回包，看不到真正的客户端。" }
spec: { term: spec, also: [规约], definition: "对象中描述期望状态的部分。" }
static Pod: { term: 静态 Pod, definition: "kubelet 从本节点的文件里读到的 Pod。它启动时不需要 apiserver。" }
status: { term: status, also: [状态], definition: "对象中描述最近一次观察到的状态的部分。" }
storage version: { term: 存储版本, definition: "apiserver 把某种对象存入 etcd 时所用的 API 版本。客户端可以使用 apiserver 提供的任何版本，由 apiserver 负责转换。" }
subresource: { term: 子资源, definition: "对象的一部分，有自己的路径和自己的权限，比如 status、scale、log 或 exec。" }
surge: { term: surge, also: [超出数量, 最大峰值], definition: "发布期间，Pod 最多可以比期望数量多出几个（maxSurge）。" }
taint: { term: 污点, definition: "节点上的标记，用来排斥没有相应容忍的 Pod。" }
term: { term: 任期, definition: "在 Raft 中，指从一次选举到下一次选举的这段时间。任期有编号，每个任期最多有一个 Leader。" }
throttling: { term: 限流, definition: "容器在当前周期内用掉的 CPU 时间达到限制后，内核让它暂停运行。" }
toleration: { term: 容忍, also: [容忍度], definition: "Pod 的一项声明，表示自己能接受某个污点。它允许 Pod 在这样的节点上运行，但不会把 Pod 引到那里去。" }
tombstone: { term: 墓碑, definition: "表示已删除的标记。在 etcd 中，它是有 revision 却没有值的变更。在 Informer 中，如果错过了某个对象的删除，墓碑就是这个对象最后已知的状态。" }
topology key: { term: 拓扑键, definition: "用来把节点划分成域的标签名。标签值相同的所有节点属于同一个域。" }
topology spread constraint: { term: 拓扑分布约束, definition: "一种规则，把应用的 Pod 均匀分布到各个域，比如各个可用区。" }
transaction: { term: 事务, definition: "etcd 的一种请求，形式是：如果这些条件成立，就做这个，否则做那个。它是原子的，执行中途不会插入其他客户端的操作。" }
TTL: { term: TTL, also: [生存时间], definition: "生存时间，即某样东西不续约时能保留多久。etcd 租约的 TTL 以秒计。" }
verdict map: { term: verdict map, also: [判决映射表], definition: "nftables 的一种 map，根据键（比如数据包的目的地址）决定接下来如何处理数据包，比如转到另一条链。" }
version skew: { term: 版本偏差, definition: "集群中两个组件的版本差距，比如升级期间就会出现。" }
virtual server: { term: 虚拟服务器, definition: "在 IPVS 中，指背后有一组真实服务器的地址和端口。在 Kubernetes 中就是 Service 的一个端口。" }
VolumeAttachment: { term: VolumeAttachment, definition: "一种对象，要求存储驱动把一个卷挂接到一个节点。它的 status 说明是否已经完成。" }
watch: { term: watch, also: [监视, 监听], definition: "长时间保持的请求，按顺序推送你所关注的对象或键的每次变更。" }
watch cache: { term: watch 缓存, also: [监视缓存], definition: "apiserver 为某一种对象保存的全量副本。apiserver 只向 etcd 发起一个 watch，大多数 list 和 watch 请求都用这份副本来响应。" }
watcher: { term: watcher, also: [监视者], definition: "对键发起 watch 的客户端。对存储来说，它就是一个键范围，加上客户端需要的下一个 revision。" }
webhook: { term: Webhook, definition: "你自己的服务，由另一个程序通过网络调用。apiserver 存储对象之前，变更性 Webhook 可以修改它，验证性 Webhook 可以拒绝它。" }
whiteout: { term: whiteout, definition: "镜像层里的标记，用来隐藏下层的文件或目录。" }
work queue: { term: 工作队列, definition: "一个队列，存放控制器需要调谐的对象的键。每个键在队列里最多出现一次，同一时间只能由一个 worker 处理。" }
write-ahead log: { term: 预写日志, also: [WAL], definition: "一个文件，数据库在修改数据之前先把每次写入追加进去，以便崩溃后重放。也叫 WAL。etcd 把 Raft 日志、任期和投票保存在这里。" }
