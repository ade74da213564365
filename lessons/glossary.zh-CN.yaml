# translated by a model from glossary.en.yaml 04c507895fe9
add-on: { term: 附加组件, definition: "安装到集群里的程序，提供集群自己不具备的功能，比如域名、网页或日志。它只是 apiserver 的普通客户端。" }
admission: { term: 准入, also: [准入控制], definition: "apiserver 中位于鉴权和存储之间的阶段。变更性准入可以修改对象，随后验证性准入可以拒绝它。" }
assumed Pod: { term: assumed Pod, also: [假定的 Pod, 假定 Pod], definition: "apiserver 还没接受绑定，调度器就已经算在某个节点上的 Pod。" }
authorizer: { term: 鉴权器, definition: "apiserver 的一部分，决定用户能不能做某件事。apiserver 会询问多个鉴权器，第一个给出允许或拒绝的说了算。" }
back-off: { term: 退避, also: [回退], definition: "程序重试之前等待的时间。每失败一次就变长，直到上限。" }
bearer token: { term: Bearer Token, also: [持有者令牌], definition: "一段像钥匙一样的文本。哪个程序出示它，就算作它所属的用户。它放在请求头 Authorization 里，跟在 Bearer 一词后面。" }
binding: { term: 绑定, definition: "调度器把选中的节点写进 Pod 所用的请求。只有 Pod 还没有节点时，apiserver 才接受它。" }
bookmark: { term: bookmark, also: [书签], definition: "监视中不含变更的消息。它说明监视已经到了哪个版本，这样客户端断开后可以从那里继续。" }
bootstrap token: { term: Bootstrap Token, also: [启动引导令牌, 引导令牌], definition: "一小段文本，新机器和集群靠它建立互信。前一部分公开，后一部分保密。" }
breakpoint: { term: 断点, definition: "调试器让程序停下的那一行，方便你查看变量。" }
candidate: { term: Candidate, also: [候选人, 候选者], definition: "Raft 组中想成为领导者、因而向其他服务器拉票的服务器。" }
CEL: { term: CEL, also: [通用表达式语言], definition: "通用表达式语言（Common Expression Language）。它的表达式很短，比如 object.spec.replicas <= 20，用在准入策略和自定义资源的模式里，由 apiserver 自己求值。" }
cgroup: { term: cgroup, also: [控制组], definition: "一组进程，Linux 内核统计并限制它们的处理器和内存用量。每个容器都有一个。" }
chart: { term: Chart, definition: "Helm 的软件包：对象的模板，加上用户可以修改的默认值。" }
clock skew: { term: 时钟偏差, definition: "同一时刻，两台机器的时钟所显示的时间之差。" }
cluster IP: { term: ClusterIP, also: [集群 IP], definition: "apiserver 分给 Service 的地址。没有哪台机器拥有它。每个节点的内核会把它换成某个 Pod 的地址。" }
CNI: { term: CNI, also: [容器网络接口], definition: "容器网络接口（Container Network Interface）。容器运行时通过它让插件把 Pod 接入网络，并分配 IP 地址。" }
commit index: { term: commit index, also: [提交索引], definition: "Raft 日志中最后一个已成定局的条目的索引。多数服务器已有这个条目，各服务器可以应用它。" }
compaction: { term: 压缩, definition: "存储删除某个修订版本之前的历史。在这个修订版本时存在的内容会保留，但更早的版本再也读不到了。" }
compare-and-swap: { term: CAS, also: [比较并交换], definition: "一种写入：只有键仍和客户端读到的一样，才会成功。检查和写入是一个原子步骤。也叫 CAS。" }
container runtime: { term: 容器运行时, also: [运行时], definition: "节点上按 kubelet 的要求创建并运行容器的程序，比如 containerd 或 CRI-O。" }
conntrack: { term: conntrack, also: [连接跟踪], definition: "连接跟踪，即内核记录现有连接的表。它记下第一个数据包里替换了哪些地址，这样内核就能对后续所有数据包做同样的替换，对应答做相反的替换。" }
context: { term: 上下文, definition: "kubectl 对“一个集群加一个用户”的叫法。有了多个上下文，你就能操作多个集群。" }
control loop: { term: 控制循环, also: [控制回路], definition: "一种循环：读取期望状态和实际状态，针对差异采取行动，然后从头再来。每个控制器都是一个控制回路。" }
control plane: { term: 控制平面, also: [控制面], definition: "为整个集群做决定的组件：kube-apiserver 和 etcd、kube-scheduler、kube-controller-manager，在云上还有 cloud-controller-manager。" }
controller: { term: 控制器, definition: "负责一种对象的控制回路。它反复比较期望状态和实际状态，并消除差异。" }
CRI: { term: CRI, also: [容器运行时接口], definition: "容器运行时接口（Container Runtime Interface）。kubelet 通过它让容器运行时拉取镜像、启动和停止容器。" }
CustomResourceDefinition: { term: CustomResourceDefinition, also: [CRD], definition: "给 apiserver 添加新类别的对象，写有这个类别的名称和字段的模式。也叫 CRD。它不含任何程序。" }
CSI: { term: CSI, also: [容器存储接口], definition: "容器存储接口（Container Storage Interface）。Kubernetes 通过它让存储驱动创建、挂接和挂载卷。" }
Deployment: { term: Deployment, definition: "一种对象，说明你要什么样的 Pod、要多少个，以及怎样换成新版本。它的控制器为每个版本创建一个 ReplicaSet。" }
desired state: { term: 期望状态, definition: "应该存在的东西，也就是你写在对象的 spec 里的内容。真正存在的东西叫实际状态。" }
device plugin: { term: 设备插件, definition: "节点上的程序，向 kubelet 报告 GPU 等设备。调度器只能看到设备的数量。" }
DeviceClass: { term: DeviceClass, definition: "有名字的一类设备，比如某个厂商的 GPU，由选择器定义。" }
digest: { term: digest, also: [摘要], definition: "镜像或镜像层内容的哈希值。内容不同，摘要就不同，所以同一个摘要永远指同样的内容。" }
discovery: { term: API 发现, also: [发现], definition: "API 中描述 API 自身的部分：有哪些组、版本、资源和动词。" }
DNAT: { term: DNAT, also: [目的地址转换], definition: "目的网络地址转换。内核替换数据包的目的地址，比如把集群 IP 换成 Pod 的地址。" }
Dynamic Resource Allocation: { term: 动态资源分配, also: [DRA], definition: "一套 API，让 Pod 按属性申请设备，并由调度器选定具体的设备。也叫 DRA。" }
election timeout: { term: 选举超时, definition: "Raft 组的服务器在开始拉票之前等待领导者的时长。这个时间是随机的，免得所有服务器同时拉票。" }
EndpointSlice: { term: EndpointSlice, definition: "一种对象，列出 Service 背后各 Pod 的地址，默认最多 100 个。它还说明每个 Pod 是否就绪（ready）、在提供服务（serving）或正在终止（terminating）。" }
etcd: { term: etcd, definition: "Kubernetes 用来保存所有对象的键值存储。多台服务器保存同样的数据，每次写入都要多数同意。" }
expectation: { term: expectation, also: [期望, 预期], definition: "控制器的一份记录：哪些创建和删除已经请求了，却还没在缓存里看到。看到之前，它不再创建或删除任何东西。期望在五分钟后过期。" }
extension point: { term: 扩展点, definition: "调度器调用插件的步骤，比如 Filter、Score 或 Bind。" }
feasible node: { term: 可调度节点, also: [可行节点], definition: "对某个 Pod 来说，没有任何过滤器拒绝的节点。" }
fencing token: { term: fencing token, also: [隔离令牌, 防护令牌], definition: "一个数字，锁每换一个持有者就增大。持有者每次写入都带上它，接收方就能拒绝旧的持有者。" }
finalizer: { term: Finalizer, also: [终结器], definition: "对象里的一个名字，会推迟对象的删除。等每个程序都移除了自己加上的名字，对象才消失。" }
follower: { term: Follower, also: [跟随者, 追随者], definition: "Raft 组中从领导者那里接收日志的服务器。" }
gang scheduling: { term: Gang 调度, also: [成组调度], definition: "把一组 Pod 一起调度：除非放得下的 Pod 足够多，否则一个也不绑定。" }
Gateway API: { term: Gateway API, definition: "Ingress 的后继者。负责路由的程序、它的端口和每个应用的规则，各有单独的对象。" }
generation: { term: generation, also: [代, 代数], definition: "对象里的一个数字。内容（比如 spec）变化时它会增大，只有 status 变化时通常不会。" }
GitOps: { term: GitOps, definition: "把你想要的东西写在 Git 里的文件中。程序反复比较这些文件和集群，并修改集群，直到两者一致。" }
grace period: { term: 宽限期, also: [宽限期限], definition: "Pod 删除后，留给容器自行结束的时间，默认 30 秒。时间一到就杀死容器。" }
headless Service: { term: Headless Service, also: [无头 Service, 无头服务], definition: "没有自己地址的 Service。它的名字指向它的各个 Pod 的地址。" }
heartbeat: { term: 心跳, definition: "反复发送的短消息，表明发送方还活着。Raft 组的领导者向跟随者发心跳，kubelet 向 apiserver 发心跳。" }
idempotent: { term: 幂等, also: [幂等性], definition: "一个操作做两次和做一次效果相同，就是幂等的。所以程序在崩溃或丢失应答之后可以重做它。" }
image registry: { term: 镜像仓库, definition: "保存镜像的服务器。你把镜像推送上去，节点从那里拉取。" }
informer: { term: Informer, definition: "控制器的一部分，缓存某一类别的全部对象。它的 reflector 对这些对象执行 list 和 watch，每有变更，Informer 就调用事件处理函数。" }
Ingress: { term: Ingress, definition: "一种对象，写有 HTTP 请求的规则：哪个主机和路径通向哪个 Service。Ingress 控制器读取这些规则并转发请求。" }
init container: { term: Init 容器, also: [初始化容器], definition: "在 Pod 的主容器之前运行的容器。它必须成功结束，下一个容器才会启动。" }
IPVS: { term: IPVS, definition: "IP 虚拟服务器（IP Virtual Server），Linux 内核里的负载均衡器。" }
JSON Web Token: { term: JWT, also: [JSON Web 令牌], definition: "一段带签名的文本，分三部分：签名方式、关于持有者的声明，以及签名。" }
key-value store: { term: 键值存储, definition: "为每个键保存一个值的数据库。它没有表。" }
kubelet: { term: kubelet, definition: "每个节点上的程序，负责启动本节点 Pod 的容器，让它们保持运行，并报告它们的状况。" }
label: { term: 标签, definition: "对象上的键值对，比如 app=web，选择算符靠它查找对象。" }
label selector: { term: 标签选择器, also: [标签选择算符, 选择算符, 选择器], definition: "针对标签的查询。对象满足全部条件才算匹配。空的选择算符匹配一切，没有选择算符则什么都不匹配。" }
layer: { term: 镜像层, also: [层], definition: "构建镜像时，某一步添加或修改的文件。多个镜像可以共用一个镜像层。" }
leader: { term: Leader, also: [领导者], definition: "Raft 组中唯一接受新写入并把它们发给其他服务器的服务器。" }
leader election: { term: Leader 选举, also: [领导者选举, 选主], definition: "程序的多个副本商定只让其中一个工作的办法。在 Kubernetes 中，领导者把自己的名字写进 Lease 对象，并不断续约。" }
lease: { term: 租约, definition: "在 etcd 中，指键的时限（TTL）。持有者不及时续约，租约就会过期，etcd 会一次删掉它的所有键。Kubernetes 的 Lease 对象是另一回事：它说明谁持有某样东西，持有到什么时候。" }
level-triggered: { term: 水平触发, also: [电平触发], definition: "程序根据当前状态行动，就是水平触发的，所以丢失事件不会造成持久的损害。边沿触发的程序则根据单个事件行动。" }
linearizable: { term: 线性一致, also: [线性一致性], definition: "一次读取如果能看到它开始之前已确认的所有写入，就是线性一致的。etcd 默认这样读取，为此需要达到法定人数。" }
Linux namespace: { term: Linux 命名空间, definition: "对机器某一部分（比如网络或进程）的独立视图。内核只让进程看到它所在命名空间里的东西。" }
list and watch: { term: list 和 watch, definition: "先把所有对象读一遍，再从下一个修订版本开始监视。这样客户端既不会漏掉变更，也不会重复收到。" }
masquerade: { term: masquerade, also: [地址伪装, 伪装], definition: "一种 SNAT，把源地址换成转发数据包的节点的地址，让应答回到这个节点。" }
metric: { term: 指标, definition: "程序测量自身得到的数字，显示在 /metrics。计数器（counter）只增不减，仪表（gauge）可升可降，直方图（histogram）把数值分桶计数。" }
mirror Pod: { term: Mirror Pod, also: [镜像 Pod], definition: "静态 Pod 的副本，由 kubelet 写进 apiserver，好让你看得到。删掉这个副本，容器照常运行。" }
MVCC: { term: MVCC, also: [多版本并发控制], definition: "多版本并发控制。写入时添加新版本并保留旧版本，所以不会干扰正在读旧版本的一方。" }
name server: { term: DNS 服务器, also: [域名服务器], definition: "把名字解析成地址的程序。所用的协议是 DNS。" }
namespace: { term: 命名空间, also: [名字空间], definition: "一组对象，类似文件夹。同一类别的两个对象只要在不同的命名空间里，就可以同名。" }
network policy: { term: 网络策略, definition: "一种对象，隔离 Pod 的入站或出站连接，并列出仍然允许的连接。它由网络插件执行。" }
nftables: { term: nftables, definition: "Linux 内核中 iptables 的继任者。它的规则可以在映射表里查找数据包，表里的每个元素都能单独更新。" }
node: { term: 节点, definition: "集群中运行 Pod 的机器；也指代表这台机器的 API 对象。" }
node affinity: { term: 节点亲和性, definition: "Pod 对节点标签的要求。有些是必须的（required），有些是希望有的（preferred）。" }
node lease: { term: 节点租约, definition: "一个小对象，节点的 kubelet 每 10 秒续约一次，表明节点还活着。" }
node port: { term: NodePort, also: [节点端口], definition: "每个节点上都通向某个 Service 的端口，让集群外的客户端也能使用它。默认在 30000 到 32767 之间。" }
node selector: { term: 节点选择器, also: [节点选择算符], definition: "关于节点的一组条件项。必须有一项匹配，而且这一项里的所有表达式都要成立。Pod 的 nodeSelector 字段更简单，只是列出节点必须有的标签。" }
optimistic concurrency: { term: 乐观并发控制, also: [乐观并发, 乐观锁], definition: "不加锁的写入。每次写入都说明自己基于哪个版本。如果对象此后变过，写入就会遭到拒绝，程序必须重新读取对象。" }
ordinal: { term: 序号, definition: "Pod 在 StatefulSet 中的编号。Pod 的名字和磁盘都跟着这个编号，所以下一个同编号的 Pod 会得到它们。" }
orphan: { term: 孤儿对象, also: [孤立对象, 孤儿], definition: "不受任何其他对象控制的对象。控制器的选择算符如果匹配，就可以收养它。" }
owner reference: { term: ownerReference, also: [属主引用], definition: "对象里的一个条目，用类别、名字和 uid 指明另一个对象是它的属主。最多只有一个属主同时是控制器。" }
PersistentVolumeClaim: { term: PersistentVolumeClaim, also: [持久卷申领, PVC], definition: "申请磁盘或其他文件存放处的对象。Pod 写出申领的名字，就能使用这块磁盘。Pod 消失后，申领和其中的文件仍然保留。" }
PLEG: { term: PLEG, definition: "Pod 生命周期事件生成器。kubelet 的这一部分每秒列出一次运行时的容器，并报告每个变化，让 kubelet 同步相应的 Pod。" }
Pod: { term: Pod, definition: "Kubernetes 放到节点上的最小单位：一个或多个容器，它们共用一个 IP 地址，也可以共用卷。" }
pod affinity: { term: Pod 亲和性, definition: "一种规则，Pod 用它要求靠近某些其他 Pod，比如在同一个节点或同一个可用区。" }
pod anti-affinity: { term: Pod 反亲和性, definition: "一种规则，Pod 用它要求远离某些其他 Pod。如果规则是必须满足的，它也会让那些 Pod 远离这个 Pod。" }
preemption: { term: 抢占, definition: "调度器删除节点上不太重要的 Pod，给更重要的 Pod 腾出位置。" }
priority and fairness: { term: API 优先级和公平性, also: [优先级和公平性, APF], definition: "apiserver 分配自己时间的方式。它把请求分到不同的队列，免得一个客户端堵住其他所有客户端。" }
probe: { term: 探针, definition: "kubelet 对容器反复做的检查，比如一个 HTTP 请求。有启动、存活和就绪三种探针：启动了吗，还活着吗，就绪了吗？" }
QoS class: { term: QoS 类, also: [服务质量类], definition: "服务质量类：Guaranteed、Burstable 或 BestEffort，由 Pod 的请求和限制决定。节点内存耗尽时，内核先杀死 BestEffort 的容器。" }
quorum: { term: 多数派, also: [法定人数], definition: "构成多数所需的最少成员数：n/2 + 1，向下取整。每次写入都要这么多成员同意。" }
Raft: { term: Raft, definition: "一种共识算法，etcd 的成员用它选出领导者，并就所有写入的顺序达成一致。" }
RBAC: { term: RBAC, also: [基于角色的访问控制], definition: "基于角色的访问控制。角色说明能做什么，绑定把角色授予用户、组和服务账号。权限只会累加，没有拒绝规则。" }
readiness gate: { term: readiness gate, also: [就绪态门控, 就绪门控], definition: "由 Pod 指定、由另一个程序设置的状况。它必须为 True，Pod 才能就绪。" }
real server: { term: 真实服务器, definition: "在 IPVS 中，指应答虚拟服务器连接的服务器。在 Kubernetes 中就是 Service 的一个 Pod。" }
reclaim policy: { term: 回收策略, definition: "申领删除后怎样处理卷。Retain 保留卷和数据，Delete 把两者都删掉。" }
reconcile: { term: 调谐, also: [协调], definition: "比较对象的期望状态和实际状态，并消除差异。做这件事的函数通常叫 sync 或 Reconcile。" }
release: { term: Release, definition: "Helm 以某个名字安装好的 Chart。每次升级都会给它一个新的修订版本。" }
renew deadline: { term: 续约期限, definition: "领导者为 Lease 续约时最多尝试多久，超时就不再担任领导者。它比租约时长（其他副本等待的时间）短。" }
replicated log: { term: 复制日志, definition: "一份条目列表，组内所有服务器都以相同的顺序保存它。只要按相同的顺序应用相同的条目，它们最终的数据就相同。" }
resource version: { term: resourceVersion, also: [资源版本], definition: "对象最后一次写入的修订版本。更新时如果带上它，那么只有它仍是最新的，更新才会成功。" }
ResourceClaim: { term: ResourceClaim, definition: "对设备的申请。它的 status 记录调度器分配了哪些设备。" }
ResourceSlice: { term: ResourceSlice, definition: "一种对象，驱动程序在其中列出设备及其属性。" }
resync: { term: resync, also: [重新同步], definition: "虽然什么都没变，Informer 仍对缓存里的每个对象再调用一遍处理函数。它不会询问 apiserver。" }
revision: { term: revision, also: [修订版本], definition: "etcd 给变更的编号，按整个存储的变更计数。一个请求修改多个键时，这些键共用一个修订版本。" }
role: { term: 角色, definition: "一组规则，说明能做什么。Role 属于某个命名空间，ClusterRole 则不属于。角色只有通过绑定才生效。" }
rolling update: { term: 滚动更新, definition: "逐步用新 Pod 替换旧 Pod，保证始终有足够的 Pod 在工作。" }
rollout: { term: 发布, also: [上线], definition: "把 Deployment 的 Pod 逐步换成使用新模板的 Pod。" }
sandbox: { term: 沙箱, definition: "Pod 的各个容器在节点上共用的东西，主要是网络及其地址。它先于第一个容器存在，替换容器时也会保留。" }
scheduling framework: { term: 调度框架, definition: "调度器的构造方式。它的所有规则都是插件，在固定的步骤调用。" }
server-side apply: { term: Server-Side Apply, also: [服务器端应用, 服务端应用], definition: "客户端发送自己想要的全部字段，由 apiserver 合并进对象。apiserver 记录哪个字段归哪个客户端（字段管理器）所有，两个客户端想要不同的值时就报告冲突。" }
Service: { term: Service, also: [服务], definition: "一种对象，给一组不断变化的 Pod 提供一个名字，通常还有一个地址。" }
service account: { term: ServiceAccount, also: [服务账号, 服务账户], definition: "Pod 里的程序所用的用户。人在 API 里没有对应的对象，服务账号则有。" }
sidecar: { term: Sidecar, also: [边车容器, 边车], definition: "辅助其他容器的容器，在 Pod 的整个生命期里和它们一起运行。它是自身 restartPolicy 为 Always 的 Init 容器。" }
SNAT: { term: SNAT, also: [源地址转换], definition: "源网络地址转换。内核替换数据包的源地址，于是接收方向新地址应答，看不到真正的客户端。" }
spec: { term: spec, also: [规约], definition: "对象中说明想要什么的那一半。" }
static Pod: { term: 静态 Pod, definition: "kubelet 从本节点的文件里读到的 Pod。它启动时不需要 apiserver。" }
status: { term: status, also: [状态], definition: "对象中说明最近观察到什么的那一半。" }
storage version: { term: 存储版本, definition: "apiserver 把某一类别的对象写进 etcd 时所用的 API 版本。客户端可以使用 apiserver 提供的任何版本，对象由 apiserver 负责转换。" }
subresource: { term: 子资源, definition: "对象的一部分，有自己的路径和自己的权限，比如 status、scale、log 或 exec。" }
surge: { term: surge, also: [超出数量, 最大峰值], definition: "上线期间，Pod 可以比期望数量多出几个（maxSurge）。" }
taint: { term: 污点, definition: "节点上的标记，用来挡住 Pod。只有带着匹配容忍度的 Pod 才能进来。" }
term: { term: 任期, definition: "Raft 组从一次选举到下一次选举的时间。任期有编号，每个任期最多有一个领导者。" }
throttling: { term: 限流, definition: "容器在本周期内用完了限制所允许的处理器时间，内核就让它等待。" }
toleration: { term: 容忍, also: [容忍度], definition: "Pod 对自己能接受的污点的声明。它允许 Pod 在这样的节点上运行，但不会把 Pod 引到那里去。" }
tombstone: { term: 墓碑, definition: "表示某样东西已删除的标记。在 etcd 中，它是有修订版本却没有值的变更。在 Informer 中，如果 Informer 没看到某个对象的删除，墓碑就是这个对象最后已知的状态。" }
topology key: { term: 拓扑键, definition: "一个标签的名字，这个标签把节点划分成域。值相同的所有节点属于同一个域。" }
topology spread constraint: { term: 拓扑分布约束, definition: "一种规则，把应用的 Pod 均匀分布到各个域，比如各个可用区。" }
transaction: { term: 事务, definition: "发给 etcd 的一种请求，形式是：如果这些条件成立，就做这个，否则做那个。其他客户端无法插到它的各部分之间。" }
TTL: { term: TTL, also: [生存时间], definition: "生存时间，即某样东西不续约时能保留多久。etcd 租约的 TTL 以秒计。" }
verdict map: { term: verdict map, also: [判决映射表], definition: "nftables 的一种映射表，根据键（比如数据包的目的地址）决定接下来如何处理数据包，比如转到另一条链。" }
version skew: { term: 版本偏差, definition: "集群中两个程序的版本差距，比如在升级期间。" }
virtual server: { term: 虚拟服务器, definition: "在 IPVS 中，指一个地址和端口，加上替它应答的真实服务器列表。在 Kubernetes 中就是 Service 的一个端口。" }
VolumeAttachment: { term: VolumeAttachment, definition: "一种对象，要求存储驱动把一个卷挂接到一个节点。它的 status 说明是否已经完成。" }
watch: { term: watch, also: [监视, 监听], definition: "一直保持打开的请求，按顺序报告你所关注的对象或键的每次变更。" }
watch cache: { term: watch 缓存, also: [监视缓存], definition: "apiserver 为某一类别的全部对象保存的副本。apiserver 只监视 etcd 一次，大多数 list 和 watch 都用这份副本来回答。" }
watcher: { term: watcher, also: [监视者], definition: "监视键的客户端。对存储来说，它就是一个键范围，加上客户端接下来需要的修订版本。" }
webhook: { term: Webhook, definition: "你自己的程序，由另一个程序通过网络调用。apiserver 存储对象之前，变更性 Webhook 可以修改它，验证性 Webhook 可以拒绝它。" }
whiteout: { term: whiteout, definition: "镜像层里的标记，用来隐藏下层的文件或文件夹。" }
work queue: { term: 工作队列, definition: "一个队列，存放控制器需要调谐的对象的键。每个键在队列里只出现一次，同一时间只能由一个 worker 处理。" }
write-ahead log: { term: 预写日志, also: [WAL], definition: "一个文件，数据库在修改数据之前先把每次写入追加进去，以便崩溃后重做。也叫 WAL。etcd 把 Raft 日志、任期和投票保存在这里。" }
